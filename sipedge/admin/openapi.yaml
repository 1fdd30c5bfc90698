components:
  schemas:
    Acknowledgement:
      additionalProperties: false
      properties:
        because:
          maxLength: 256
          minLength: 1
          type: string
        warnings:
          description: By name.
          items:
            type: string
          maxItems: 64
          minItems: 1
          type: array
      required:
        - warnings
        - because
      type: object
    Acting:
      additionalProperties: false
      properties:
        digest:
          description: Of the proposal as it was read; when it is another by now, nothing is done.
          maxLength: 64
          minLength: 64
          type: string
        reason:
          description: For the journal.
          maxLength: 256
          type: string
      required:
        - digest
      type: object
    Activating:
      additionalProperties: false
      properties:
        at:
          description: "When the carrier is asked: an instant, or a wall time and its zone. Left out, now."
          examples:
            - 2026-03-03 10:00 America/Chicago
          maxLength: 100
          type: string
      type: object
    Activation:
      additionalProperties: false
      properties:
        asked:
          description: When it agreed.
          format: date-time
          type: string
        at:
          description: When the carrier is asked.
          format: date-time
          type: string
        carrier:
          type: string
        cutover:
          type: string
        order:
          description: The carrier's number of the port order.
          type: string
        proven:
          description: When it showed the first number as active; the cutover flips then.
          format: date-time
          type: string
        says:
          description: For people.
          type: string
        trouble:
          description: Why nothing has been activated. The numbers stay where they are.
          type: string
      required:
        - cutover
        - carrier
        - order
        - at
        - says
      type: object
    Alive:
      additionalProperties: false
      properties:
        alive:
          type: boolean
      required:
        - alive
      type: object
    Approval:
      additionalProperties: false
      properties:
        action:
          enum:
            - arm
            - rollback
          type: string
        at:
          format: date-time
          type: string
        by:
          type: string
        expires:
          format: date-time
          type: string
        void:
          description: Why it is not good any more.
          type: string
      required:
        - action
        - by
        - at
        - expires
      type: object
    Approving:
      additionalProperties: false
      properties:
        action:
          enum:
            - arm
            - rollback
          type: string
        digest:
          description: "Of the proposal as it was read: what is approved is that and nothing else."
          maxLength: 64
          minLength: 64
          type: string
      required:
        - action
        - digest
      type: object
    ApprovingRequest:
      additionalProperties: false
      properties:
        id:
          type: string
      required:
        - id
      type: object
    Batch:
      additionalProperties: false
      properties:
        accept_warnings:
          description: Why the warnings that the items name are accepted.
          maxLength: 256
          type: string
        action:
          description: request lints and rehearses, and lets the approval arm the cutover; without the two-person rule it arms it.
          enum:
            - rehearse
            - request
            - approve
            - approve_rollback
            - arm
            - move
            - flip
            - cancel
            - rollback
            - hold
            - resume
            - reschedule
          type: string
        at:
          description: The new time for move and reschedule. For reschedule the default is the FOC date.
          examples:
            - 22:00 America/Chicago
          maxLength: 100
          type: string
        items:
          items:
            $ref: "#/components/schemas/BatchItem"
          maxItems: 500
          minItems: 1
          type: array
        reason:
          description: For the journal.
          maxLength: 256
          type: string
      required:
        - items
        - action
      type: object
    BatchItem:
      additionalProperties: false
      properties:
        cutover:
          maxLength: 128
          minLength: 1
          type: string
        digest:
          description: From the preview. The item fails if the cutover has changed since.
          maxLength: 64
          minLength: 64
          type: string
        warnings:
          description: Names of the warnings that a request accepts.
          items:
            type: string
          maxItems: 64
          type:
            - array
            - "null"
      required:
        - cutover
        - digest
      type: object
    BatchPreview:
      additionalProperties: false
      properties:
        items:
          items:
            $ref: "#/components/schemas/PreviewItem"
          type: array
      required:
        - items
      type: object
    BatchQuery:
      additionalProperties: false
      properties:
        action:
          description: request lints and rehearses, and lets the approval arm the cutover; without the two-person rule it arms it.
          enum:
            - rehearse
            - request
            - approve
            - approve_rollback
            - arm
            - move
            - flip
            - cancel
            - rollback
            - hold
            - resume
            - reschedule
          type: string
        at:
          description: The new time for move and reschedule. For reschedule the default is the FOC date.
          examples:
            - 22:00 America/Chicago
          maxLength: 100
          type: string
        cutovers:
          items:
            type: string
          maxItems: 500
          type:
            - array
            - "null"
        select:
          $ref: "#/components/schemas/Selector"
          description: Instead of cutovers. It picks only cutovers that the action applies to.
      required:
        - action
      type: object
    BatchReport:
      additionalProperties: false
      properties:
        results:
          items:
            $ref: "#/components/schemas/BatchResult"
          type: array
        revision:
          description: ID of the one revision that carried all routing changes.
          type: string
      required:
        - results
      type: object
    BatchResult:
      additionalProperties: false
      properties:
        cutover:
          type: string
        detail:
          description: Why it failed, or a caveat.
          type: string
        done:
          description: The last step that succeeded.
          examples:
            - armed
          type: string
        status:
          description: "unknown: Redis did not confirm the change; read the cutover to find out."
          enum:
            - ok
            - failed
            - unknown
          type: string
      required:
        - cutover
        - status
      type: object
    Binding:
      additionalProperties: false
      properties:
        connections:
          items:
            type: string
          type:
            - array
            - "null"
        expected:
          items:
            type: string
          type:
            - array
            - "null"
        unbound:
          format: int64
          type: integer
      type: object
    Build:
      additionalProperties: false
      properties:
        changed:
          description: The source was not as that revision has it.
          type: boolean
        go:
          examples:
            - go1.26
          type: string
        modules:
          additionalProperties:
            type: string
          description: Every library and its version.
          type: object
        revision:
          description: Of the source.
          type: string
        version:
          description: Of the module.
          type: string
      required:
        - version
        - go
        - changed
        - modules
      type: object
    Call:
      additionalProperties: false
      properties:
        attempts:
          format: int64
          type: integer
        because:
          type: string
        begun:
          format: date-time
          type: string
        call:
          type: string
        caller:
          type: string
        code:
          format: int64
          type: integer
        decision:
          type: string
        duration_ms:
          format: int64
          type: integer
        gateway:
          type: string
        hung_up_by:
          type: string
        lost:
          format: int64
          type: integer
        messages:
          format: int64
          type: integer
        outcome:
          type: string
        porting_state:
          type: string
        post_dial_delay_ms:
          format: int64
          type: integer
        public_number:
          type: string
        reason:
          type: string
        revision:
          format: int64
          minimum: 0
          type: integer
        route:
          type: string
        routing_authority:
          type: string
        setup_ms:
          format: int64
          type: integer
        state:
          type: string
        test:
          type: boolean
        trace_id:
          type: string
        trunk:
          type: string
      required:
        - call
        - state
        - begun
        - messages
      type: object
    CallByTheWay:
      additionalProperties: false
      properties:
        at:
          format: date-time
          type: string
        call:
          type: string
        caller:
          type: string
        edge:
          type: string
        public_number:
          type: string
        sip_call_id:
          type: string
      required:
        - at
        - public_number
        - sip_call_id
        - call
        - edge
      type: object
    CallList:
      additionalProperties: false
      properties:
        calls:
          items:
            $ref: "#/components/schemas/Call"
          type: array
        kept:
          $ref: "#/components/schemas/Stats"
          description: What the memory of calls holds, and what it had no room for.
        more:
          description: So many more fit.
          format: int64
          type: integer
        next:
          description: Pass this as after to get the next page. Absent on the last page.
          type: string
        total:
          description: Items that match the filter, on all pages. Only in a paged response.
          format: int64
          type: integer
      required:
        - calls
        - kept
      type: object
    CallSecond:
      additionalProperties: false
      properties:
        answered:
          format: int64
          type: integer
        at:
          description: Store time of the last of them.
          format: date-time
          type: string
        busy:
          description: "Reached, and not answered: busy, declined, no answer, or given up while it rang."
          format: int64
          type: integer
        calls:
          format: int64
          type: integer
        edge:
          type: string
        failed:
          format: int64
          type: integer
        held:
          description: Waited for the clock or for a name before they were decided.
          format: int64
          type: integer
        one_way:
          description: One end was not heard, as far as media runs through the edge.
          format: int64
          type: integer
        repeated:
          description: "Of the failed, one-way and short ones: the same caller had tried the same number within ten minutes."
          format: int64
          type: integer
        rescued:
          description: Carried by an exception, after the other side had failed.
          format: int64
          type: integer
        routing_authority:
          description: "none: refused by the edge."
          enum:
            - legacy
            - speakops
            - none
          type: string
        short:
          description: Answered, and over within five seconds.
          format: int64
          type: integer
      required:
        - at
        - edge
        - routing_authority
        - calls
      type: object
    CarrierCheck:
      additionalProperties: false
      properties:
        carrier:
          examples:
            - telnyx
          type: string
        check:
          examples:
            - credentials
          type: string
        fields:
          description: The field names in the response for an order, without values.
          items:
            type: string
          type:
            - array
            - "null"
        private:
          description: May have order IDs, URLs and the carrier's own text. Omit it from bug reports.
          type: string
        result:
          enum:
            - ok
            - warning
            - failed
            - skipped
          type: string
        summary:
          description: Has no customer data, credentials or order IDs.
          type: string
        type:
          description: The API of the account.
          examples:
            - telnyx
          type: string
      required:
        - carrier
        - type
        - check
        - result
        - summary
      type: object
    CarrierChecks:
      additionalProperties: false
      properties:
        checks:
          items:
            $ref: "#/components/schemas/CarrierCheck"
          type:
            - array
            - "null"
      required:
        - checks
      type: object
    CarrierLink:
      additionalProperties: false
      properties:
        carrier:
          examples:
            - bandwidth
          type: string
        id:
          description: The carrier's number of the order.
          type: string
        support_key:
          description: What its port desk asks for.
          type: string
        url:
          description: Its page in the carrier's portal.
          type: string
      type: object
    CarrierOrder:
      additionalProperties: false
      properties:
        binding:
          $ref: "#/components/schemas/Binding"
          description: The SIP connections to which the carrier will deliver calls. Omitted if it does not say.
        carrier:
          examples:
            - telnyx
          type: string
        fetched:
          description: When the carrier last said so.
          format: date-time
          type: string
        id:
          description: The carrier's number of the order.
          type: string
        others:
          description: Orders that the carrier made of the same submission, and that were not taken over.
          items:
            type: string
          type:
            - array
            - "null"
        parent:
          description: The order or group that this one was split from.
          type: string
        problem:
          description: Why the order here does not stand as the carrier says.
          type: string
        status:
          description: In the carrier's own words.
          examples:
            - foc-date-confirmed
          type: string
        support_key:
          description: What the carrier's port desk asks for.
          type: string
        unknown_fields:
          description: Fields in the carrier's response that its specification does not list. They are ignored.
          items:
            type: string
          type:
            - array
            - "null"
      required:
        - carrier
        - id
      type: object
    CarrierSelection:
      additionalProperties: false
      properties:
        carrier:
          description: "A name in carriers.accounts. Default: all accounts."
          examples:
            - telnyx
          maxLength: 128
          type: string
      type: object
    CarrierTests:
      additionalProperties: false
      properties:
        carrier:
          type: string
        elsewhere:
          description: The network brought them to somebody else, or knows nobody at the number.
          format: int64
          type: integer
        failed:
          description: They came to an edge, and the new side did not answer or was not heard.
          format: int64
          type: integer
        here:
          description: They came to an edge, and the new side answered and was heard.
          format: int64
          type: integer
        last:
          description: What was wrong with the last one that did not come here and get through.
          type: string
        uncalled:
          description: Why the last one was not placed.
          type: string
        uncarried:
          description: The carrier refused or was silent, which says nothing about the number.
          format: int64
          type: integer
        unclear:
          description: It cannot be told where they went.
          format: int64
          type: integer
      required:
        - carrier
        - here
      type: object
    Chain:
      additionalProperties: false
      properties:
        blocked:
          description: What a recovery waits for, and what to do.
          items:
            type: string
          type:
            - array
            - "null"
        committed:
          $ref: "#/components/schemas/RevisionRef"
        empty:
          description: No chain has begun; where there never was one, store init begins it.
          type: boolean
        generation:
          type: string
        now:
          description: Store time.
          format: date-time
          type: string
        pending:
          $ref: "#/components/schemas/Pending"
        recovered:
          description: Without it nothing is decided.
          type: boolean
        replicas:
          format: int64
          type: integer
      required:
        - recovered
        - now
        - replicas
      type: object
    Changed:
      additionalProperties: false
      properties:
        cutover:
          $ref: "#/components/schemas/Cutover"
        missing:
          description: Who has not acknowledged.
          items:
            $ref: "#/components/schemas/Missing"
          type:
            - array
            - "null"
        replicas:
          description: How far the store has copied it, such as 1 of 2.
          type: string
        revision:
          $ref: "#/components/schemas/RevisionRef"
        says:
          description: For people.
          type: string
        state:
          description: "committed: every live member has it journaled, and Redis is no longer needed; waiting: it is not decided yet; aborted: the old timeline stands."
          enum:
            - committed
            - waiting
            - aborted
          type: string
      required:
        - cutover
        - state
        - revision
        - says
      type: object
    Comment:
      additionalProperties: false
      properties:
        at:
          format: date-time
          type: string
        by:
          type: string
        id:
          description: The carrier's, where it comes from there.
          type: string
        text:
          type: string
      required:
        - text
      type: object
    Contact:
      additionalProperties: false
      properties:
        address:
          description: "As the receiver of the messages wants it: an e-mail address, a telephone number."
          examples:
            - ann@example.com
          type: string
        name:
          examples:
            - Ann Lee
          type: string
      type: object
    CustomerAccount:
      additionalProperties: false
      properties:
        account_number:
          examples:
            - "777"
          type: string
        customer_assignment:
          examples:
            - cust-1
          type: string
        has_pin:
          description: The PIN itself is never returned.
          type: boolean
        name:
          examples:
            - Acme Inc
          type: string
        zip:
          examples:
            - "62025"
          type: string
      required:
        - customer_assignment
        - has_pin
      type: object
    CustomerAccountChange:
      additionalProperties: false
      properties:
        account_number:
          maxLength: 25
          type: string
        name:
          maxLength: 93
          type: string
        pin:
          description: Up to 64 bytes. Only a salted hash is stored.
          type: string
          writeOnly: true
        zip:
          maxLength: 15
          type: string
      type: object
    Cutover:
      additionalProperties: false
      properties:
        approvals:
          items:
            $ref: "#/components/schemas/Approval"
          type:
            - array
            - "null"
        at:
          description: The instant of the flip, where it is fixed.
          format: date-time
          type: string
        at_said:
          description: "As the one who planned it said it: wall time and zone."
          type: string
        author:
          description: Of the last edit; somebody else approves.
          type: string
        count:
          description: Numbers that change hands.
          format: int64
          type: integer
        cutover:
          examples:
            - c-7
          type: string
        e911_open:
          description: The cutover is armed or flipped, and the E911 address of its numbers is not confirmed.
          type: boolean
        first_call:
          $ref: "#/components/schemas/FirstCall"
          description: The first one that the new side answered, or failed while it answers none.
        held:
          $ref: "#/components/schemas/Hold"
          description: It is armed, but does not flip until it is resumed.
        mode:
          enum:
            - scheduled
            - manual
            - on_evidence
            - immediate
          type: string
        next:
          description: The commands that lead on from here, the usual one first.
          items:
            $ref: "#/components/schemas/Next"
          type:
            - array
            - "null"
        order:
          type: string
        pending:
          $ref: "#/components/schemas/Pending"
          description: Proposed, and speaking of this cutover.
        phase:
          enum:
            - planned
            - arming
            - armed
            - cancelling
            - cancelled
            - flipped
            - rolled_back
            - settled
          type: string
        plan_revision:
          description: Counts the edits of the plan.
          format: int64
          minimum: 0
          type: integer
        purpose:
          enum:
            - port_in
            - snapback
            - port_out
            - switch_to_speakops
            - switch_to_legacy
          type: string
        rehearsed:
          description: The last rehearsal that passed, of the plan as it is.
          format: date-time
          type: string
        requested_by:
          description: The operator who is waiting for an approval, which then arms it.
          type: string
        revision:
          $ref: "#/components/schemas/RevisionRef"
          description: Committed, and speaking of this cutover.
        rollback_until:
          description: By the plan the old side is kept ready for a rollback until then.
          format: date-time
          type: string
        routing_authority:
          description: Of its numbers, now.
          type: string
        steps:
          description: Who holds the numbers from when on, by the committed revision.
          items:
            $ref: "#/components/schemas/StepOf"
          type: array
        untested:
          description: Which edges placed no test call in that rehearsal, and why.
          type: string
        watch:
          $ref: "#/components/schemas/Watch"
          description: How the new side does since the flip, for as long as the plan has it watched.
        window_close:
          format: date-time
          type: string
        window_open:
          format: date-time
          type: string
        zone:
          description: In which its times were written.
          examples:
            - America/Chicago
          type: string
      required:
        - cutover
        - order
        - count
        - purpose
        - mode
        - phase
        - window_open
        - window_close
        - routing_authority
        - steps
        - plan_revision
        - author
      type: object
    CutoverCalls:
      additionalProperties: false
      properties:
        alone:
          description: Why calls of other edges are not known now.
          type: string
        changes:
          description: Seconds that are not here are as they were, and so is notable when it is empty.
          type: boolean
        cursor:
          description: For the next question, which is then answered with what has changed.
          type: string
        last:
          description: The last call that each side got; exceptions are left out.
          items:
            $ref: "#/components/schemas/SideCall"
          type:
            - array
            - "null"
        notable:
          description: The last calls that failed, were held or were carried by an exception; the latest first.
          items:
            $ref: "#/components/schemas/NotableCall"
          type: array
        seconds:
          description: One for each second, edge and side that had a call.
          items:
            $ref: "#/components/schemas/CallSecond"
          type: array
      required:
        - seconds
        - notable
      type: object
    CutoverList:
      additionalProperties: false
      properties:
        cutovers:
          items:
            $ref: "#/components/schemas/Cutover"
          type: array
        next:
          description: Pass this as after to get the next page. Absent on the last page.
          type: string
        total:
          description: Items that match the filter, on all pages. Only in a paged response.
          format: int64
          type: integer
      required:
        - cutovers
      type: object
    CutoverNetworks:
      additionalProperties: false
      properties:
        networks:
          description: Those that still come by way of the old provider first.
          items:
            $ref: "#/components/schemas/Network"
          type: array
        next:
          description: Pass this as after to get the next page. Absent on the last page.
          type: string
        total:
          description: Items that match the filter, on all pages. Only in a paged response.
          format: int64
          type: integer
      required:
        - networks
      type: object
    DeclaredOff:
      additionalProperties: false
      properties:
        edge:
          type: string
        "off":
          type: boolean
      required:
        - edge
        - "off"
      type: object
    DeclaringOff:
      additionalProperties: false
      properties:
        confirm:
          description: "The edge's name again: a running edge that is declared off carries calls to the wrong side."
          type: string
        reason:
          maxLength: 256
          minLength: 1
          type: string
        stopped:
          description: It takes no calls since then; left out when nobody knows.
          format: date-time
          type: string
      required:
        - reason
        - confirm
      type: object
    Deleted:
      additionalProperties: false
      properties:
        deleted:
          type: string
      required:
        - deleted
      type: object
    Deleting:
      additionalProperties: false
      properties:
        confirm:
          description: Its name again.
          type: string
        reason:
          description: For the journal.
          maxLength: 256
          minLength: 1
          type: string
      required:
        - reason
        - confirm
      type: object
    Details:
      additionalProperties: false
      properties:
        at_carrier:
          $ref: "#/components/schemas/CarrierLink"
          description: The order at the carrier.
        comments:
          items:
            $ref: "#/components/schemas/Comment"
          type:
            - array
            - "null"
        contact:
          $ref: "#/components/schemas/Contact"
          description: Whom messages about the order go to; one without an address gets none.
        documents:
          description: Links to papers; one of the same name takes the place of the old one.
          items:
            $ref: "#/components/schemas/Link"
          type:
            - array
            - "null"
        part_of:
          description: The order that this one was split from.
          examples:
            - o-1007
          type: string
        services:
          description: What moves beside the calls; each has its last state.
          items:
            $ref: "#/components/schemas/Service"
          type:
            - array
            - "null"
      type: object
    DifferentSide:
      additionalProperties: false
      properties:
        backup:
          type: string
        here:
          type: string
        public_number:
          type: string
      required:
        - public_number
        - here
        - backup
      type: object
    Event:
      additionalProperties: false
      properties:
        at:
          description: When this edge took notice.
          format: date-time
          type: string
        data: {}
        kind:
          description: "Two words: of what, and what happened."
          examples:
            - cutover.armed
          type: string
      required:
        - kind
        - at
        - data
      type: object
    EventAccountChecked:
      additionalProperties: false
      properties:
        detail:
          description: What differs.
          type: string
        event:
          description: The losing provider has compared name, address, account number and PIN.
          enum:
            - account_checked
          type: string
        state:
          enum:
            - not_started
            - pending
            - validated
            - failed
          type: string
      required:
        - event
        - state
      type: object
    EventActivationSeen:
      additionalProperties: false
      properties:
        event:
          description: Numbers are active at the gaining provider.
          enum:
            - activation_seen
          type: string
        numbers:
          description: Which ones, also ranges; left out, all of the order.
          examples:
            - - "+12025550100"
          items:
            type: string
          type:
            - array
            - "null"
      required:
        - event
      type: object
    EventAdvanced:
      additionalProperties: false
      properties:
        event:
          description: An ordinary step of the port.
          enum:
            - advanced
          type: string
        to:
          description: A porting_state. One that rests on a date, an exception, a cancellation or a flip has an event of its own.
          examples:
            - submitted
          type: string
      required:
        - event
        - to
      type: object
    EventCancelAsked:
      additionalProperties: false
      properties:
        by:
          description: Who; left out, whose token this is.
          type: string
        event:
          description: Somebody wants the port cancelled.
          enum:
            - cancel_asked
          type: string
        reason:
          type: string
      required:
        - event
        - reason
      type: object
    EventCancelConfirmed:
      additionalProperties: false
      properties:
        event:
          description: The carriers have cancelled the port.
          enum:
            - cancel_confirmed
          type: string
      required:
        - event
      type: object
    EventCancelWithdrawn:
      additionalProperties: false
      properties:
        event:
          description: The port is wanted after all.
          enum:
            - cancel_withdrawn
          type: string
      required:
        - event
      type: object
    EventCommitment:
      additionalProperties: false
      properties:
        due:
          description: A wall time and its zone.
          examples:
            - 2026-03-03 10:00 America/Chicago
          type: string
        received:
          description: When it came; left out, now.
          format: date-time
          type: string
        until:
          description: End of the window that begins then.
          type: string
        version:
          description: Name of this commitment; left out, its times.
          type: string
      required:
        - due
      type: object
    EventException:
      additionalProperties: false
      properties:
        kind:
          description: Refused by the losing provider, late, or disputed at the registry.
          enum:
            - rejected
            - jeopardy
            - conflict
          type: string
        reason:
          description: What is wrong, and what to correct.
          type: string
        side:
          description: Who says so.
          enum:
            - losing
            - gaining
          type: string
        since:
          description: Left out, now.
          format: date-time
          type: string
      required:
        - kind
        - reason
      type: object
    EventExceptionCleared:
      additionalProperties: false
      properties:
        event:
          description: Jeopardy or conflict is over. A rejection ends when the order is submitted again.
          enum:
            - exception_cleared
          type: string
        kind:
          enum:
            - jeopardy
            - conflict
          type: string
        reason:
          type: string
        side:
          description: Who lifts it; for six hours only the losing provider lifts a conflict.
          enum:
            - losing
            - gaining
          type: string
      required:
        - event
        - kind
        - reason
      type: object
    EventExceptionRaised:
      additionalProperties: false
      properties:
        event:
          description: Something holds the port up. It cancels an armed cutover.
          enum:
            - exception_raised
          type: string
        exception:
          $ref: "#/components/schemas/EventException"
      required:
        - event
        - exception
      type: object
    EventFOCReceived:
      additionalProperties: false
      properties:
        event:
          description: The firm order commitment, or another one. It cancels a cutover that was armed on the old one.
          enum:
            - foc_received
          type: string
        foc:
          $ref: "#/components/schemas/EventCommitment"
      required:
        - event
        - foc
      type: object
    EventLOASigned:
      additionalProperties: false
      properties:
        event:
          description: The customer has signed the letter of authorisation.
          enum:
            - loa_signed
          type: string
        loa:
          $ref: "#/components/schemas/EventSignature"
      required:
        - event
        - loa
      type: object
    EventServiceChanged:
      additionalProperties: false
      properties:
        event:
          description: How a thing of the checklist stands. A port settles only when its 911 address is done or not needed.
          enum:
            - service_changed
          type: string
        service:
          enum:
            - e911
            - cnam
            - messaging
            - directory
            - forwarding
          type: string
        state:
          enum:
            - open
            - done
            - not_needed
          type: string
      required:
        - event
        - service
        - state
      type: object
    EventSignature:
      additionalProperties: false
      properties:
        signed:
          format: date-time
          type: string
        signer:
          type: string
        version:
          description: Name of this letter; left out, the time of its signature.
          type: string
      required:
        - signed
      type: object
    EventSnapbackAsked:
      additionalProperties: false
      properties:
        by:
          description: Who wants it; left out, whose token this is.
          type: string
        event:
          description: An activated port goes back to the losing provider.
          enum:
            - snapback_asked
          type: string
        reason:
          type: string
      required:
        - event
        - reason
      type: object
    Evidence:
      additionalProperties: false
      properties:
        counts:
          description: It was accepted.
          type: boolean
        met:
          description: "The port is proven: an armed cutover flips as soon as every edge can know."
          type: boolean
        why:
          type: string
      required:
        - counts
        - met
        - why
      type: object
    ExplainStep:
      additionalProperties: false
      properties:
        rule:
          examples:
            - timeline
          type: string
        says:
          type: string
      required:
        - rule
        - says
      type: object
    ExplainTurns:
      additionalProperties: false
      properties:
        at:
          format: date-time
          type: string
        because:
          type: string
        decision:
          type: string
        kind:
          enum:
            - route
            - refuse
            - hold
          type: string
        routing_authority:
          type: string
      required:
        - at
        - decision
      type: object
    Explanation:
      additionalProperties: false
      properties:
        at:
          description: Store time, as this edge reads it.
          format: date-time
          type: string
        because:
          type: string
        clock_error_seconds:
          format: double
          type: number
        code:
          description: What the trunk is answered then.
          format: int64
          type: integer
        decision:
          description: In one line, as in logs and ladders.
          examples:
            - route speakops via=so1 because=cut
          type: string
        destination:
          description: The number or SIP URI from the record that is called instead of the public number.
          type: string
        edge:
          type: string
        gateways:
          description: In the order they are tried.
          items:
            type: string
          type:
            - array
            - "null"
        intent:
          type: string
        kind:
          enum:
            - route
            - refuse
            - hold
          type: string
        otherwise:
          description: What would change the answer.
          type: string
        outcome:
          description: Of a call that is refused.
          type: string
        porting_state:
          type: string
        public_number:
          type: string
        reason:
          type: string
        revision:
          format: int64
          minimum: 0
          type: integer
        route:
          type: string
        routing_authority:
          type: string
        steps:
          description: Every condition the call passed, in order.
          items:
            $ref: "#/components/schemas/ExplainStep"
          type: array
        trunk:
          type: string
        turnings:
          description: When the answer becomes another by itself.
          items:
            $ref: "#/components/schemas/ExplainTurns"
          type: array
        until:
          description: A call that is held is decided then.
          format: date-time
          type: string
      required:
        - edge
        - at
        - clock_error_seconds
        - decision
        - kind
        - because
        - steps
        - turnings
      type: object
    ExplanationList:
      additionalProperties: false
      properties:
        calls:
          items:
            $ref: "#/components/schemas/ExplanationOrProblem"
          type: array
      required:
        - calls
      type: object
    ExplanationOrProblem:
      additionalProperties: false
      properties:
        explanation:
          $ref: "#/components/schemas/Explanation"
        problem:
          $ref: "#/components/schemas/Problem"
      type: object
    FieldChange:
      additionalProperties: false
      properties:
        field:
          type: string
        from:
          type: string
        to:
          type: string
      required:
        - field
        - from
        - to
      type: object
    Finding:
      additionalProperties: false
      properties:
        acknowledged:
          description: By whom.
          type: string
        count:
          description: Numbers concerned.
          format: int64
          type: integer
        do:
          type: string
        name:
          description: Stable; a warning is acknowledged by it.
          examples:
            - btn_in_partial_port
          type: string
        numbers:
          description: The first of them.
          items:
            type: string
          type:
            - array
            - "null"
        severity:
          enum:
            - error
            - warning
          type: string
        text:
          type: string
        where:
          type: string
      required:
        - name
        - severity
        - text
        - do
      type: object
    FirstCall:
      additionalProperties: false
      properties:
        at:
          format: date-time
          type: string
        call:
          type: string
        edge:
          type: string
        failed:
          description: Why, when no call was answered there yet.
          examples:
            - gateways_failed
          type: string
      required:
        - edge
        - at
        - call
      type: object
    FleetEdge:
      additionalProperties: false
      properties:
        acknowledged:
          description: The pending revision.
          type: boolean
        admin:
          description: Where its admin API listens.
          examples:
            - 127.0.0.1:8080
          type: string
        because:
          description: Why it is not.
          type: string
        calls:
          description: What became of them on each side, within the last minute.
          items:
            $ref: "#/components/schemas/SideCalls"
          type:
            - array
            - "null"
        clock_error_seconds:
          format: double
          type: number
        committed:
          description: Number of the revision it goes by.
          format: int64
          minimum: 0
          type: integer
        dialogs:
          format: int64
          type: integer
        edge:
          description: "Identity: edge.id and a nonce."
          examples:
            - edge-1~7k2m
          type: string
        heartbeat:
          format: date-time
          type: string
        held:
          format: int64
          type: integer
        legacy_per_second:
          description: Calls carried to that side, lately.
          format: double
          type: number
        member:
          description: Of the committed revision.
          type: boolean
        "off":
          description: Declared off.
          type: boolean
        prepared:
          description: Number of one whose outcome it does not know.
          format: int64
          minimum: 0
          type: integer
        ready:
          type: boolean
        refused_per_second:
          format: double
          type: number
        self:
          description: The one that answers.
          type: boolean
        speakops_per_second:
          format: double
          type: number
        table_age_seconds:
          format: double
          type: number
      required:
        - edge
        - member
        - ready
        - clock_error_seconds
        - table_age_seconds
        - committed
        - dialogs
        - held
        - legacy_per_second
        - speakops_per_second
        - refused_per_second
      type: object
    FleetList:
      additionalProperties: false
      properties:
        edges:
          items:
            $ref: "#/components/schemas/FleetEdge"
          type: array
        next:
          description: Pass this as after to get the next page. Absent on the last page.
          type: string
        total:
          description: Items that match the filter, on all pages. Only in a paged response.
          format: int64
          type: integer
      required:
        - edges
      type: object
    Gateway:
      additionalProperties: false
      properties:
        addresses:
          description: Where the name leads now.
          items:
            type: string
          type:
            - array
            - "null"
        because:
          description: "What made it so: probe, calls, ..."
          type: string
        detail:
          type: string
        gateway:
          examples:
            - lg1
          type: string
        priority:
          description: Lower is tried first.
          format: int64
          type: integer
        route:
          examples:
            - legacy-main
          type: string
        since:
          format: date-time
          type: string
        state:
          enum:
            - up
            - dark
            - unknown
          type: string
        uri:
          type: string
        weight:
          description: Share among equal priorities.
          format: int64
          type: integer
      required:
        - gateway
        - route
        - uri
        - state
        - priority
        - weight
      type: object
    GatewayList:
      additionalProperties: false
      properties:
        gateways:
          items:
            $ref: "#/components/schemas/Gateway"
          type: array
        next:
          description: Pass this as after to get the next page. Absent on the last page.
          type: string
        total:
          description: Items that match the filter, on all pages. Only in a paged response.
          format: int64
          type: integer
      required:
        - gateways
      type: object
    Hold:
      additionalProperties: false
      properties:
        by:
          type: string
        reason:
          type: string
        since:
          format: date-time
          type: string
      required:
        - by
        - since
      type: object
    JournalEntry:
      additionalProperties: false
      properties:
        at:
          description: Store time.
          format: date-time
          type: string
        cutover:
          type: string
        fields:
          description: In the order that the hash covers.
          items:
            $ref: "#/components/schemas/JournalField"
          type: array
        hash:
          type: string
        id:
          description: Generation, and a number within it.
          examples:
            - 3-17
          type: string
        kind:
          examples:
            - committed
          type: string
        order:
          type: string
        previous:
          description: Hash of the entry before.
          type: string
        who:
          type: string
      required:
        - id
        - at
        - kind
        - fields
        - previous
        - hash
      type: object
    JournalField:
      additionalProperties: false
      properties:
        name:
          type: string
        value:
          type: string
      required:
        - name
        - value
      type: object
    JournalPage:
      additionalProperties: false
      properties:
        entries:
          items:
            $ref: "#/components/schemas/JournalEntry"
          type: array
        next:
          description: "There may be more: ask for those after this one."
          type: string
      required:
        - entries
      type: object
    JournalVerdict:
      additionalProperties: false
      properties:
        breaks:
          description: Where it is not what was written.
          items:
            type: string
          type: array
        count:
          format: int64
          type: integer
        first:
          type: string
        generations:
          format: int64
          type: integer
        head:
          type: string
        head_hash:
          type: string
        lost:
          description: What failovers lost and edges had seen.
          items:
            type: string
          type: array
        whole:
          description: From the first entry there ever was, and nothing broken.
          type: boolean
      required:
        - whole
        - count
        - generations
        - breaks
        - lost
      type: object
    Ladder:
      additionalProperties: false
      properties:
        attempts:
          format: int64
          type: integer
        because:
          type: string
        begun:
          format: date-time
          type: string
        call:
          type: string
        caller:
          type: string
        code:
          format: int64
          type: integer
        decision:
          type: string
        duration_ms:
          format: int64
          type: integer
        gateway:
          type: string
        hung_up_by:
          type: string
        lost:
          format: int64
          type: integer
        messages:
          format: int64
          type: integer
        outcome:
          type: string
        porting_state:
          type: string
        post_dial_delay_ms:
          format: int64
          type: integer
        public_number:
          type: string
        reason:
          type: string
        revision:
          format: int64
          minimum: 0
          type: integer
        route:
          type: string
        routing_authority:
          type: string
        setup_ms:
          format: int64
          type: integer
        state:
          type: string
        steps:
          items:
            $ref: "#/components/schemas/Step"
          type:
            - array
            - "null"
        test:
          type: boolean
        trace_id:
          type: string
        trunk:
          type: string
      required:
        - steps
        - call
        - state
        - begun
        - messages
      type: object
    Limit:
      additionalProperties: false
      properties:
        asked:
          description: Calls that asked for a place since the start.
          format: int64
          minimum: 0
          type: integer
        concurrent:
          description: Calls at once as configured; absent for no limit.
          format: int64
          type: integer
        cps:
          description: Calls per second as configured, over all edges where shared; absent for no limit.
          format: double
          type: number
        over_concurrent:
          description: Of these, refused for concurrent.
          format: int64
          minimum: 0
          type: integer
        over_rate:
          description: Of these, refused for cps.
          format: int64
          minimum: 0
          type: integer
        share_concurrent:
          description: Calls at once this edge may let in now; 0 where there is no limit or no share.
          format: int64
          type: integer
        share_cps:
          description: Calls per second this edge may let in now.
          format: double
          type: number
        shared:
          description: A share is in force here, lent by the store.
          type: boolean
        trunk:
          examples:
            - twilio-us
          type: string
        up:
          description: Calls that hold a place here.
          format: int64
          type: integer
      required:
        - trunk
        - shared
        - share_concurrent
        - up
        - asked
        - over_rate
        - over_concurrent
      type: object
    LimitList:
      additionalProperties: false
      properties:
        dialogs:
          format: int64
          type: integer
        in_flight:
          description: INVITEs without a final answer.
          format: int64
          type: integer
        limits:
          items:
            $ref: "#/components/schemas/Limit"
          type: array
        max_dialogs:
          format: int64
          type: integer
        max_inflight:
          description: So many are let in at once.
          format: int64
          type: integer
        next:
          description: Pass this as after to get the next page. Absent on the last page.
          type: string
        shed:
          description: Part of new calls that is refused now at the most overloaded listener or connection, 0 to 1.
          format: double
          type: number
        total:
          description: Items that match the filter, on all pages. Only in a paged response.
          format: int64
          type: integer
      required:
        - limits
        - in_flight
        - max_inflight
        - shed
        - dialogs
        - max_dialogs
      type: object
    Link:
      additionalProperties: false
      properties:
        at:
          format: date-time
          type: string
        by:
          type: string
        name:
          description: loa is the letter of authorisation, which the customer is asked to sign there.
          examples:
            - loa
          type: string
        sha256:
          description: Of its content, in hexadecimal digits.
          type: string
        url:
          type: string
      required:
        - name
        - url
      type: object
    Lint:
      additionalProperties: false
      properties:
        blocking:
          description: Errors, and warnings that nobody has acknowledged by name.
          format: int64
          type: integer
        findings:
          items:
            $ref: "#/components/schemas/Finding"
          type: array
        zone:
          description: Of its cutover.
          type: string
      required:
        - findings
        - blocking
      type: object
    Listener:
      additionalProperties: false
      properties:
        address:
          type: string
        advertise:
          type: string
        name:
          type: string
        transport:
          type: string
      required:
        - name
        - transport
        - address
      type: object
    LogLevel:
      additionalProperties: false
      properties:
        level:
          description: What is less than this is left out.
          enum:
            - debug
            - info
            - warn
            - error
          examples:
            - info
          type: string
      required:
        - level
      type: object
    LookupBudget:
      additionalProperties: false
      properties:
        limit:
          format: int64
          type: integer
        source:
          type: string
        used:
          description: Since 00:00 UTC.
          format: int64
          type: integer
      required:
        - source
        - used
        - limit
      type: object
    LookupField:
      additionalProperties: false
      properties:
        differs:
          description: The record should take the value from the lookup.
          type: boolean
        lookup:
          type: string
        name:
          enum:
            - lrn
            - underlying_carrier
            - current_serving_provider
            - original_assignee
          type: string
        record:
          type: string
      required:
        - name
      type: object
    LookupRequest:
      additionalProperties: false
      properties:
        dry_run:
          description: Count the lookups without making them.
          type: boolean
        numbers:
          description: E.164 numbers and ranges, "+12025550100 - +12025550109"; at most 100 numbers, or 10,000 in a dry run.
          examples:
            - - "+12025550100"
          items:
            type: string
          maxItems: 10000
          minItems: 1
          type:
            - array
            - "null"
        source:
          description: One of lookups.sources; by default, the first that answers.
          maxLength: 63
          type: string
      required:
        - numbers
      type: object
    Lookups:
      additionalProperties: false
      properties:
        budgets:
          items:
            $ref: "#/components/schemas/LookupBudget"
          type: array
        count:
          description: How many of the numbers need a lookup. Toll-free numbers and those outside +1 do not.
          format: int64
          type: integer
        numbers:
          description: In ascending order.
          items:
            $ref: "#/components/schemas/NumberLookup"
          type: array
      required:
        - count
        - budgets
        - numbers
      type: object
    LostPage:
      additionalProperties: false
      properties:
        count:
          description: How many there are.
          format: int64
          type: integer
        next:
          description: Pass this as after to get the next page. Absent on the last page.
          type: string
        numbers:
          description: In order of numbers. If more than 100,000 are lost, an arbitrary subset.
          items:
            $ref: "#/components/schemas/LostRecord"
          type: array
        total:
          description: Items that match the filter, on all pages. Only in a paged response.
          format: int64
          type: integer
      required:
        - count
        - numbers
      type: object
    LostRecord:
      additionalProperties: false
      properties:
        current_serving_provider:
          type: string
        customer_assignment:
          type: string
        deleted:
          description: What was lost is the deletion of this number.
          type: boolean
        legacy_destination:
          description: The E.164 number or SIP URI that the legacy side calls.
          type: string
        legacy_route:
          type: string
        losing_provider:
          type: string
        lrn:
          type: string
        number_type:
          enum:
            - local
            - mobile
            - toll_free
          type: string
        original_assignee:
          type: string
        override:
          enum:
            - force_legacy
            - force_speakops
            - block
          type: string
        override_author:
          type: string
        override_from:
          format: date-time
          type: string
        override_reason:
          type: string
        override_until:
          format: date-time
          type: string
        porting_state:
          type: string
        public_number:
          examples:
            - "+12025550143"
          type: string
        revision:
          description: Microseconds of store time; send it as If-Match to write over this one and no other.
          format: int64
          minimum: 0
          type: integer
        routing_authority:
          enum:
            - legacy
            - speakops
            - none
          type: string
        speakops_destination:
          description: The E.164 number or SIP URI that the SpeakOps side calls.
          type: string
        speakops_route:
          type: string
        underlying_carrier:
          type: string
      required:
        - public_number
        - routing_authority
        - revision
      type: object
    MakingLink:
      additionalProperties: false
      properties:
        hours:
          default: 12
          format: int64
          maximum: 12
          minimum: 1
          type: integer
      required:
        - hours
      type: object
    Missing:
      additionalProperties: false
      properties:
        because:
          description: Why it refused.
          type: string
        edge:
          type: string
        heartbeat:
          description: Its last sign of life.
          format: date-time
          type: string
      required:
        - edge
      type: object
    Mistake:
      additionalProperties: false
      properties:
        location:
          description: Where, such as body.level.
          examples:
            - body.level
          type: string
        message:
          description: What is wrong there.
          type: string
      required:
        - message
      type: object
    Moving:
      additionalProperties: false
      properties:
        at:
          description: An instant, or a wall time and its zone.
          examples:
            - 2026-03-03 10:00 America/Chicago
          maxLength: 100
          minLength: 1
          type: string
        digest:
          description: Of the proposal as it was read; when it is another by now, nothing is done.
          maxLength: 64
          minLength: 64
          type: string
        reason:
          description: For the journal.
          maxLength: 256
          type: string
      required:
        - at
        - digest
      type: object
    Network:
      additionalProperties: false
      properties:
        calls:
          format: int64
          type: integer
        first:
          format: date-time
          type: string
        last:
          format: date-time
          type: string
        latest:
          description: The last calls, the latest first.
          items:
            $ref: "#/components/schemas/CallByTheWay"
          type: array
        network:
          description: "Domain of the certificate that signed the calls, else domain or addresses of the asserted identity; left out when the calls do not say. other: all beyond the first few hundred that an edge has seen."
          examples:
            - example.net
          type: string
        trunk:
          type: string
        way:
          description: "old_provider: the losing provider still answers for the number and sends the call on. on_net: it may never have left the provider that brought it."
          enum:
            - old_provider
            - forwarded
            - native
            - on_net
          type: string
      required:
        - way
        - trunk
        - calls
        - first
        - last
        - latest
      type: object
    Next:
      additionalProperties: false
      properties:
        command:
          examples:
            - cutoverctl arm c-7
          type: string
        for:
          description: What it does, or when it is the right one.
          type: string
      required:
        - command
        - for
      type: object
    NotableCall:
      additionalProperties: false
      properties:
        at:
          format: date-time
          type: string
        because:
          description: Why the edge refused it.
          type: string
        call:
          type: string
        edge:
          type: string
        outcome:
          type: string
        public_number:
          type: string
        routing_authority:
          type: string
        what:
          enum:
            - failed
            - refused
            - held
            - rescued
            - one_way
          type: string
      required:
        - call
        - edge
        - at
        - public_number
        - routing_authority
        - what
      type: object
    Notice:
      additionalProperties: false
      properties:
        name:
          description: "cutover_canceled: the event canceled an armed cutover; cutover_canceling: the edges have not confirmed that yet; messages_off: the order has a contact, and no message can be sent."
          enum:
            - cutover_canceled
            - cutover_canceling
            - messages_off
          type: string
        next:
          description: The commands to run next, the usual one first.
          items:
            $ref: "#/components/schemas/Next"
          type:
            - array
            - "null"
        text:
          type: string
      required:
        - name
        - text
      type: object
    NumberChange:
      additionalProperties: false
      properties:
        dry_run:
          description: Say what would be done, and do nothing.
          type: boolean
        fields:
          additionalProperties:
            type: string
          description: "By the words of a record; an empty value clears. A new number needs routing_authority, which an existing one never changes here: numbers change hands by a cutover."
          examples:
            - legacy_route: old
          type: object
        reason:
          description: For the history and the journal.
          maxLength: 256
          type: string
      required:
        - fields
      type: object
    NumberHistory:
      additionalProperties: false
      properties:
        entries:
          description: Of the journal, about these orders and their cutovers; the oldest first, at most a thousand.
          items:
            $ref: "#/components/schemas/JournalEntry"
          type: array
        orders:
          items:
            $ref: "#/components/schemas/Order"
          type: array
      required:
        - orders
        - entries
      type: object
    NumberLookup:
      additionalProperties: false
      properties:
        alt_spid:
          type: string
        at:
          description: When the source answered.
          format: date-time
          type: string
        carrier:
          description: The owner of the network.
          type: string
        fields:
          description: The descriptive fields of that record.
          items:
            $ref: "#/components/schemas/LookupField"
          type:
            - array
            - "null"
        lrn:
          examples:
            - "+12025559000"
          type: string
        lrn_before_port:
          description: As recorded for the number's open order.
          type: string
        ported_at:
          format: date-time
          type: string
        public_number:
          examples:
            - "+12025550100"
          type: string
        reason:
          description: Why the status is unknown.
          type: string
        reseller:
          type: string
        revision:
          description: Of the number's record, if it has one.
          format: int64
          minimum: 0
          type: integer
        source:
          type: string
        spid:
          type: string
        status:
          enum:
            - ported
            - pooled
            - ported_or_pooled
            - not_ported
            - unknown
          type: string
      required:
        - public_number
        - status
      type: object
    NumberOutcome:
      additionalProperties: false
      properties:
        dry_run:
          type: boolean
        outcome:
          enum:
            - created
            - updated
            - unchanged
            - deleted
            - absent
          type: string
        public_number:
          type: string
        revision:
          format: int64
          minimum: 0
          type: integer
        warning:
          description: The record names a route that is unknown or belongs to the other side.
          type: string
      required:
        - public_number
        - outcome
      type: object
    NumberPage:
      additionalProperties: false
      properties:
        next:
          description: "There are more: ask for those after this one."
          type: string
        numbers:
          items:
            $ref: "#/components/schemas/NumberRecord"
          type: array
      required:
        - numbers
      type: object
    NumberRecord:
      additionalProperties: false
      properties:
        current_serving_provider:
          type: string
        customer_assignment:
          type: string
        legacy_destination:
          description: The E.164 number or SIP URI that the legacy side calls.
          type: string
        legacy_route:
          type: string
        losing_provider:
          type: string
        lrn:
          type: string
        number_type:
          enum:
            - local
            - mobile
            - toll_free
          type: string
        original_assignee:
          type: string
        override:
          enum:
            - force_legacy
            - force_speakops
            - block
          type: string
        override_author:
          type: string
        override_from:
          format: date-time
          type: string
        override_reason:
          type: string
        override_until:
          format: date-time
          type: string
        porting_state:
          type: string
        public_number:
          examples:
            - "+12025550143"
          type: string
        revision:
          description: Microseconds of store time; send it as If-Match to write over this one and no other.
          format: int64
          minimum: 0
          type: integer
        routing_authority:
          enum:
            - legacy
            - speakops
            - none
          type: string
        speakops_destination:
          description: The E.164 number or SIP URI that the SpeakOps side calls.
          type: string
        speakops_route:
          type: string
        underlying_carrier:
          type: string
      required:
        - public_number
        - routing_authority
        - revision
      type: object
    NumberRequest:
      additionalProperties: false
      properties:
        by:
          type: string
        expires:
          format: date-time
          type: string
        fields:
          additionalProperties:
            type: string
          type: object
        id:
          type: string
        public_number:
          type: string
        reason:
          type: string
        revision:
          description: Of the record when the change was requested; 0 if there was none. A later write voids the request.
          format: int64
          minimum: 0
          type: integer
      required:
        - id
        - public_number
        - fields
        - by
        - revision
        - expires
      type: object
    NumberRequestList:
      additionalProperties: false
      properties:
        next:
          description: Pass this as after to get the next page. Absent on the last page.
          type: string
        requests:
          items:
            $ref: "#/components/schemas/NumberRequest"
          type: array
        total:
          description: Items that match the filter, on all pages. Only in a paged response.
          format: int64
          type: integer
      required:
        - requests
      type: object
    Offender:
      additionalProperties: false
      properties:
        count:
          description: Messages and connections.
          format: int64
          minimum: 0
          type: integer
        first:
          format: date-time
          type: string
        last:
          format: date-time
          type: string
        profile:
          description: "The shipped profile that fits what it sent: generic where no carrier is known by it. Absent for one that has not tried to call."
          examples:
            - twilio
          type: string
        scans:
          description: Of these, of programs known to scan.
          format: int64
          minimum: 0
          type: integer
        source:
          examples:
            - 198.51.100.7
          type: string
        trunk:
          description: "What to add to trunks: in the configuration if this source is a carrier of yours."
          examples:
            - "- { id: twilio-198.51.100.7, profile: twilio, sources: [ \"198.51.100.7\" ] }"
          type: string
      required:
        - source
        - count
        - scans
        - first
        - last
      type: object
    OffenderList:
      additionalProperties: false
      properties:
        next:
          description: Pass this as after to get the next page. Absent on the last page.
          type: string
        offenders:
          items:
            $ref: "#/components/schemas/Offender"
          type: array
        total:
          description: Items that match the filter, on all pages. Only in a paged response.
          format: int64
          type: integer
      required:
        - offenders
      type: object
    OpenCarrierOrder:
      additionalProperties: false
      properties:
        draft:
          description: The order has not been submitted and may be incomplete.
          type: boolean
        from:
          description: CARRIER:ORDER, as an import takes it.
          examples:
            - telnyx:f1486bae-f067-460c-ad43-73a92848f902
          type: string
        order:
          description: The order that it was imported as.
          type: string
        status:
          description: The carrier's own status.
          type: string
      required:
        - from
        - status
      type: object
    OpenCarrierOrders:
      additionalProperties: false
      properties:
        errors:
          description: One for each carrier whose orders could not be listed.
          items:
            type: string
          type:
            - array
            - "null"
        next:
          description: Pass this as after to get the next page. Absent on the last page.
          type: string
        orders:
          items:
            $ref: "#/components/schemas/OpenCarrierOrder"
          type:
            - array
            - "null"
        total:
          description: Items that match the filter, on all pages. Only in a paged response.
          format: int64
          type: integer
      required:
        - orders
      type: object
    Order:
      additionalProperties: false
      properties:
        account_validation:
          type: string
        carrier_order:
          $ref: "#/components/schemas/CarrierOrder"
          description: Where it follows a carrier's.
        count:
          description: Numbers in the order.
          format: int64
          type: integer
        customer_assignment:
          type: string
        cutover:
          description: The live one.
          type: string
        details:
          $ref: "#/components/schemas/Details"
          description: What people and carriers keep beside it; only where one order is asked for.
        document:
          description: The whole order; only where one order is asked for.
        due:
          description: By that commitment.
          format: date-time
          type: string
        exceptions:
          description: Any of them freezes the order.
          items:
            $ref: "#/components/schemas/OrderException"
          type:
            - array
            - "null"
        foc:
          description: Version of the firm order commitment.
          type: string
        gaining_provider:
          type: string
        kind:
          description: A switch is not a port, and is not listed.
          enum:
            - port_in
            - port_out
            - switch
          type: string
        loa:
          description: Version of the letter of authorisation.
          type: string
        losing_provider:
          type: string
        messages:
          description: What its customer was told, and is to be told.
          items:
            $ref: "#/components/schemas/OrderMessage"
          type:
            - array
            - "null"
        next:
          $ref: "#/components/schemas/Next"
          description: The usual next step. Absent for a closed order.
        notices:
          description: Side effects of the request, and what the order cannot do; only for a single order.
          items:
            $ref: "#/components/schemas/Notice"
          type:
            - array
            - "null"
        number_type:
          type: string
        order:
          examples:
            - o-1007
          type: string
        parts:
          description: Orders that were split from it.
          items:
            type: string
          type:
            - array
            - "null"
        phase:
          description: Of that cutover.
          type: string
        port_out:
          $ref: "#/components/schemas/PortOut"
          description: The request of another carrier for these numbers.
        porting_state:
          type: string
        revision:
          description: Counts the edits.
          format: int64
          minimum: 0
          type: integer
        scope:
          enum:
            - full
            - partial
          type: string
        zone:
          description: In which people gave its times.
          examples:
            - America/Chicago
          type: string
      required:
        - order
        - kind
        - number_type
        - count
        - scope
        - losing_provider
        - gaining_provider
        - customer_assignment
        - porting_state
        - revision
      type: object
    OrderException:
      additionalProperties: false
      properties:
        kind:
          enum:
            - rejected
            - jeopardy
            - conflict
          type: string
        reason:
          type: string
        side:
          type: string
        since:
          format: date-time
          type: string
      required:
        - kind
        - reason
      type: object
    OrderImport:
      additionalProperties: false
      properties:
        add_numbers:
          description: "Make records of numbers that have none: with the legacy side, as long as they are not ported."
          type: boolean
        bulk:
          description: "The order comes from a carrier's list: refuse it if one of its numbers is in another open order, and accept an unknown losing provider."
          type: boolean
        customer_assignment:
          description: Left out, the number records say it, or the reference that the order has at the carrier.
          maxLength: 256
          type: string
        dry_run:
          description: Show it, and keep nothing.
          type: boolean
        from:
          description: CARRIER:ORDER, the carrier as carriers.accounts names it, and its own number of the order.
          examples:
            - telnyx:f1486bae-f067-460c-ad43-73a92848f902
          maxLength: 128
          minLength: 3
          type: string
        losing_provider:
          description: Left out, the number records say it, or the carrier.
          maxLength: 256
          type: string
        order:
          description: Name of the order here, or of one that is there and is to follow the carrier; left out, it is called CARRIER-ORDER.
          examples:
            - o-1007
          maxLength: 64
          type: string
        take_numbers:
          description: Give an order that is there already the list of numbers that the carrier has by now. Approvals of the old list count no more.
          type: boolean
      required:
        - from
      type: object
    OrderList:
      additionalProperties: false
      properties:
        next:
          description: Pass this as after to get the next page. Absent on the last page.
          type: string
        orders:
          items:
            $ref: "#/components/schemas/Order"
          type: array
        total:
          description: Items that match the filter, on all pages. Only in a paged response.
          format: int64
          type: integer
      required:
        - orders
      type: object
    OrderMessage:
      additionalProperties: false
      properties:
        due:
          description: The date that it says.
          format: date-time
          type: string
        made:
          format: date-time
          type: string
        message:
          enum:
            - sign
            - submitted
            - date
            - refused
            - done
          type: string
        problem:
          description: Why it was not taken yet; it is repeated until it is.
          type: string
        state:
          description: "dropped: overtaken before it was taken, as a date by another one."
          enum:
            - waiting
            - taken
            - dropped
          type: string
        taken:
          description: When the receiver took it.
          format: date-time
          type: string
        to:
          type: string
        tries:
          format: int64
          type: integer
      required:
        - message
        - state
        - made
        - tries
      type: object
    Pending:
      additionalProperties: false
      properties:
        deadline:
          description: Without all of them by then it is aborted.
          format: date-time
          type: string
        differs:
          description: The first instant at which an answer changes.
          format: date-time
          type: string
        id:
          type: string
        number:
          format: int64
          minimum: 0
          type: integer
        proposer:
          type: string
        since:
          description: When it was committed.
          format: date-time
          type: string
        waiting:
          description: Edges that have not acknowledged it.
          items:
            type: string
          type:
            - array
            - "null"
      required:
        - proposer
        - deadline
        - id
        - number
      type: object
    PlanDefaults:
      additionalProperties: false
      properties:
        country:
          description: The default_country of the trunks, if they agree.
          examples:
            - US
          type: string
      type: object
    PlanFile:
      additionalProperties: false
      properties:
        add_cutover:
          description: If the text has no cutover and the order has an FOC date, plan one for that time.
          type: boolean
        create_records:
          description: Create the missing number records of the order, on the legacy side.
          type: boolean
        dry_run:
          description: Read and lint it, and keep nothing.
          type: boolean
        text:
          description: YAML, of which JSON is a part, with order, cutover or both, and zone for the wall times.
          maxLength: 4194304
          minLength: 1
          type: string
      required:
        - text
      type: object
    Planned:
      additionalProperties: false
      properties:
        cutover:
          $ref: "#/components/schemas/Cutover"
        dry_run:
          type: boolean
        lint:
          $ref: "#/components/schemas/Lint"
        new_records:
          description: Number records that were created.
          format: int64
          type: integer
        order:
          $ref: "#/components/schemas/Order"
        result:
          description: "reopened: the only change is that a canceled or settled cutover is planned again."
          enum:
            - created
            - updated
            - reopened
            - unchanged
          type: string
      required:
        - lint
      type: object
    PlannedSwitch:
      additionalProperties: false
      properties:
        cutover:
          $ref: "#/components/schemas/Cutover"
        skipped:
          description: Numbers left out because they are on that side already.
          format: int64
          type: integer
      required:
        - cutover
      type: object
    PortOut:
      additionalProperties: false
      properties:
        at:
          description: When that was.
          format: date-time
          type: string
        by:
          description: Who answered, or proposed the release.
          type: string
        carrier:
          description: Ours, which was asked for the numbers.
          examples:
            - telnyx
          type: string
        failed:
          description: Why the carrier did not take the last answer.
          type: string
        reason:
          description: Of a refusal.
          type: string
        reasons:
          description: With which the carrier accepts a refusal; only while there is none, and where one order is asked for.
          items:
            type: string
          type:
            - array
            - "null"
        received:
          format: date-time
          type: string
        request:
          description: Its name of the request.
          type: string
        review:
          $ref: "#/components/schemas/PortOutReview"
          description: Only for requests that a carrier reported.
        says:
          description: "For people: where it stands, and what to do."
          type: string
        state:
          description: "open: nobody has answered; proposed: a release waits for a second person; lapsed: nobody answered in time; telling: answered, and the carrier does not have it yet; refused: the numbers stay; released: they go."
          enum:
            - open
            - proposed
            - lapsed
            - telling
            - refused
            - released
          type: string
        support_key:
          description: What its support asks for.
          examples:
            - PO_764725
          type: string
        until:
          description: Without an answer the carrier lets the numbers go then.
          format: date-time
          type: string
      required:
        - carrier
        - received
        - until
        - state
        - says
      type: object
    PortOutField:
      additionalProperties: false
      properties:
        field:
          enum:
            - name
            - zip
            - account_number
            - pin
            - authorized_name
            - address
            - requested_foc
            - pon
            - lsr
          type: string
        result:
          description: "For name, zip, account_number and pin. not_checked: the PIN on file changed after the request arrived."
          enum:
            - match
            - mismatch
            - not_sent
            - not_on_file
            - not_checked
          type: string
        sent:
          description: Always omitted for the PIN.
          type: string
      required:
        - field
      type: object
    PortOutRequest:
      additionalProperties: false
      properties:
        carrier:
          description: Ours, which was asked for the numbers.
          examples:
            - telnyx
          maxLength: 128
          minLength: 1
          type: string
        gaining_provider:
          description: Who wants the numbers.
          maxLength: 256
          type: string
        numbers:
          description: E.164 numbers and ranges, "+12025550100 - +12025550199"; needed where there is no such order yet.
          items:
            type: string
          maxItems: 100000
          type:
            - array
            - "null"
        received:
          description: Now when it is left out.
          format: date-time
          type: string
        request:
          description: Its name of the request.
          maxLength: 128
          type: string
        support_key:
          maxLength: 128
          type: string
        until:
          description: "Until when the carrier waits for an answer: an instant, or a wall time and its zone. May be left out for a carrier that has published how long it waits."
          examples:
            - 2026-03-04 10:00 America/Chicago
          maxLength: 100
          type: string
      required:
        - carrier
      type: object
    PortOutReview:
      additionalProperties: false
      properties:
        customer_assignment:
          description: Omitted if the numbers do not all belong to one customer; nothing is compared then.
          type: string
        fields:
          items:
            $ref: "#/components/schemas/PortOutField"
          type:
            - array
            - "null"
      required:
        - fields
      type: object
    Portability:
      additionalProperties: false
      properties:
        numbers:
          description: Each number once for every carrier, by number.
          items:
            $ref: "#/components/schemas/PortableNumber"
          type:
            - array
            - "null"
      required:
        - numbers
      type: object
    PortabilityCheck:
      additionalProperties: false
      properties:
        carrier:
          description: One of carriers.accounts. Left out, all that can be asked.
          maxLength: 128
          type: string
        numbers:
          description: E.164 numbers and ranges, "+12025550100 - +12025550109"; at most 100 numbers.
          examples:
            - - "+12025550100"
          items:
            type: string
          maxItems: 100
          minItems: 1
          type:
            - array
            - "null"
      required:
        - numbers
      type: object
    PortableNumber:
      additionalProperties: false
      properties:
        blocks:
          description: What is known to keep it from moving.
          items:
            type: string
          type:
            - array
            - "null"
        brings:
          description: What the customer has to bring.
          items:
            type: string
          type:
            - array
            - "null"
        carrier:
          description: That would take the number over.
          examples:
            - telnyx
          type: string
        days:
          description: That the losing provider takes at least.
          format: int64
          type: integer
        number_type:
          enum:
            - local
            - mobile
            - toll_free
          type: string
        on_demand:
          description: The carrier activates it when it is asked to.
          type: boolean
        portable:
          enum:
            - "yes"
            - "no"
            - unknown
          type: string
        process:
          description: By which the number moves.
          type: string
        public_number:
          examples:
            - "+12025550100"
          type: string
        served_by:
          description: "Who has the number: the carrier's word, else the number record's."
          examples:
            - North Telecom
          type: string
      required:
        - public_number
        - carrier
        - portable
        - number_type
        - process
      type: object
    PreviewItem:
      additionalProperties: false
      properties:
        action:
          type: string
        approved_before_by:
          description: Who approved it last, when it was another one than now.
          type: string
        arms:
          description: The request or approval also arms the cutover.
          type: boolean
        changed_since:
          description: What is different from what was approved then.
          items:
            type: string
          type:
            - array
            - "null"
        count:
          format: int64
          type: integer
        customer_assignment:
          type: string
        cutover:
          type: string
        details:
          description: What a one-line summary must not leave out, such as an automatic rollback or accepted warnings.
          items:
            type: string
          type:
            - array
            - "null"
        digest:
          description: Of numbers, papers, steps and revisions; an approval is bound to it.
          type: string
        earliest:
          description: How soon it takes force, such as 3s after it is accepted.
          type: string
        from:
          description: Who holds them now.
          type: string
        hinders:
          description: What keeps it from being done now, and what to do about it.
          items:
            type: string
          type: array
        numbers:
          description: The first of them.
          items:
            type: string
          type: array
        says:
          description: What changes, for people.
          items:
            type: string
          type: array
        steps:
          description: The timeline afterwards; empty where the store finds the instant.
          items:
            $ref: "#/components/schemas/StepOf"
          type: array
        to:
          description: Who holds them afterwards.
          type: string
        warnings:
          description: Lint warnings that a request must accept.
          items:
            $ref: "#/components/schemas/Finding"
          type:
            - array
            - "null"
        zone:
          description: Of its cutover.
          type: string
      required:
        - cutover
        - action
        - digest
        - count
        - numbers
        - from
        - to
        - steps
        - says
        - hinders
      type: object
    Problem:
      additionalProperties: false
      properties:
        because:
          description: One stable word that says why.
          examples:
            - wrong_role
          type: string
        detail:
          description: What went wrong here, and what to do.
          type: string
        errors:
          description: Every mistake found, one by one.
          items:
            $ref: "#/components/schemas/Mistake"
          type:
            - array
            - "null"
        status:
          description: The HTTP status, again.
          examples:
            - 403
          format: int64
          type: integer
        title:
          description: The meaning of the status.
          examples:
            - Forbidden
          type: string
        type:
          description: Names the kind of problem; its end is because.
          examples:
            - tag:speakops.com,2026:sipedge:wrong_role
          format: uri
          type: string
      required:
        - type
        - title
        - status
        - because
        - detail
      type: object
    Proposal:
      additionalProperties: false
      properties:
        action:
          type: string
        approved_before_by:
          description: Who approved it last, when it was another one than now.
          type: string
        changed_since:
          description: What is different from what was approved then.
          items:
            type: string
          type:
            - array
            - "null"
        count:
          format: int64
          type: integer
        cutover:
          type: string
        digest:
          description: Of numbers, papers, steps and revisions; an approval is bound to it.
          type: string
        earliest:
          description: How soon it takes force, such as 3s after it is accepted.
          type: string
        from:
          description: Who holds them now.
          type: string
        hinders:
          description: What keeps it from being done now, and what to do about it.
          items:
            type: string
          type: array
        numbers:
          description: The first of them.
          items:
            type: string
          type: array
        says:
          description: What changes, for people.
          items:
            type: string
          type: array
        steps:
          description: The timeline afterwards; empty where the store finds the instant.
          items:
            $ref: "#/components/schemas/StepOf"
          type: array
        to:
          description: Who holds them afterwards.
          type: string
        zone:
          description: Of its cutover.
          type: string
      required:
        - cutover
        - action
        - digest
        - count
        - numbers
        - from
        - to
        - steps
        - says
        - hinders
      type: object
    Question:
      additionalProperties: false
      properties:
        at:
          description: The instant; left out, now.
          format: date-time
          type: string
        caller:
          description: The caller, for the loop guard.
          maxLength: 64
          type: string
        forced:
          description: A test override, as a trunk trusted for it would send.
          enum:
            - legacy
            - speakops
            - ""
          type: string
        number:
          description: The called number, in E.164 or as the trunk's callers dial it.
          examples:
            - "+12025550143"
          maxLength: 64
          minLength: 1
          type: string
        psap:
          description: An emergency call-back, from a trunk trusted for it.
          type: boolean
        trunk:
          description: The trunk the call comes on; without one, what is decided is the same, and the SIP code is that of the profile generic.
          maxLength: 128
          type: string
      required:
        - number
      type: object
    QuestionList:
      additionalProperties: false
      properties:
        calls:
          items:
            $ref: "#/components/schemas/Question"
          maxItems: 1000
          minItems: 1
          type: array
      required:
        - calls
      type: object
    Readiness:
      additionalProperties: false
      properties:
        degraded:
          description: What is not as it should be, and stops no call.
          items:
            $ref: "#/components/schemas/Reason"
          type:
            - array
            - "null"
        ready:
          type: boolean
        reasons:
          description: Why it should get no calls now.
          items:
            $ref: "#/components/schemas/Reason"
          type:
            - array
            - "null"
      required:
        - ready
      type: object
    Reapplied:
      additionalProperties: false
      properties:
        absent:
          description: Deletions of what is not there.
          format: int64
          type: integer
        created:
          format: int64
          type: integer
        deleted:
          format: int64
          type: integer
        more:
          description: "There were more than are written at once: ask again."
          type: boolean
        overruled:
          description: The store holds a newer record; it stays.
          format: int64
          type: integer
        updated:
          format: int64
          type: integer
      required:
        - created
        - updated
        - deleted
        - absent
        - overruled
        - more
      type: object
    Reason:
      additionalProperties: false
      properties:
        because:
          examples:
            - table_age
          type: string
        detail:
          description: For those who may look, since it may name hosts; for anybody where it names none.
          type: string
      required:
        - because
      type: object
    RecordChange:
      additionalProperties: false
      properties:
        approved_by:
          type: string
        at:
          format: date-time
          type: string
        fields:
          items:
            $ref: "#/components/schemas/FieldChange"
          type: array
        outcome:
          description: "unrecorded: an earlier release wrote it, or its entry is no longer kept."
          enum:
            - created
            - updated
            - deleted
            - unrecorded
          type: string
        reason:
          type: string
        revision:
          format: int64
          minimum: 0
          type: integer
        source:
          description: The file or cutover.
          type: string
        text:
          description: A summary in one line.
          type: string
        via:
          description: api, console, cli, import, reconcile, reapply, restore, order or settling.
          type: string
        who:
          description: The name of a token, or user@host for sipedge numbers.
          type: string
      required:
        - at
        - revision
        - outcome
        - fields
        - text
      type: object
    RecordChanges:
      additionalProperties: false
      properties:
        changes:
          description: Oldest first.
          items:
            $ref: "#/components/schemas/RecordChange"
          type: array
      required:
        - changes
      type: object
    RefusingPortOut:
      additionalProperties: false
      properties:
        reason:
          description: One that the carrier accepts; the order lists them.
          examples:
            - pin_wrong
          maxLength: 64
          minLength: 1
          type: string
        text:
          description: For the carrier, beside the reason.
          maxLength: 500
          type: string
        told:
          description: The carrier has been told by other means. Needed where this fleet has no access to the carrier's API.
          type: boolean
      required:
        - reason
      type: object
    Rehearsal:
      additionalProperties: false
      properties:
        at:
          format: date-time
          type: string
        by:
          type: string
        digest:
          description: Of the proposal it is good for.
          type: string
        edges:
          items:
            $ref: "#/components/schemas/RehearsalStage"
          type: array
        failures:
          items:
            type: string
          type: array
        lint:
          $ref: "#/components/schemas/Lint"
        passed:
          type: boolean
        untested:
          description: Which edges placed no test call, and why. A rehearsal can pass without test calls.
          type: string
      required:
        - digest
        - at
        - by
        - passed
        - failures
        - lint
        - edges
      type: object
    RehearsalStage:
      additionalProperties: false
      properties:
        calls:
          description: How the test calls went.
          items:
            type: string
          type:
            - array
            - "null"
        edge:
          type: string
        probes:
          description: Gateways that did not answer.
          items:
            type: string
          type:
            - array
            - "null"
        right:
          description: Answers as planned, of all numbers at T-1s, T and T+1s.
          format: int64
          type: integer
        wrong:
          format: int64
          type: integer
      required:
        - edge
        - right
        - wrong
      type: object
    ReleasingPortOut:
      additionalProperties: false
      properties:
        text:
          description: For the journal.
          maxLength: 500
          type: string
        told:
          description: As for a refusal.
          type: boolean
      type: object
    Reloaded:
      additionalProperties: false
      properties:
        reloaded:
          type: boolean
        wait_for_restart:
          description: Keys that have changed since the edge started, and are read only then.
          items:
            type: string
          type:
            - array
            - "null"
      required:
        - reloaded
      type: object
    Remark:
      additionalProperties: false
      properties:
        text:
          examples:
            - The customer hears the new greeting.
          maxLength: 2000
          minLength: 1
          type: string
      required:
        - text
      type: object
    RequestingChange:
      additionalProperties: false
      properties:
        fields:
          additionalProperties:
            type: string
          description: As for set-number.
          type: object
        reason:
          maxLength: 256
          type: string
      required:
        - fields
      type: object
    RestoreOf:
      additionalProperties: false
      properties:
        at:
          description: When the backup was made.
          format: date-time
          type: string
        committed:
          description: The revision that was in force.
        generation:
          description: Of the store that was backed up.
          format: int64
          minimum: 0
          type: integer
        journal:
          description: Its last journal entry and that entry's hash.
          maxLength: 128
          type: string
      required:
        - at
        - generation
        - committed
      type: object
    RestorePlan:
      additionalProperties: false
      properties:
        chain:
          description: "restored: the store has none. replaced: the store has one without cutovers, begun since. kept: edges still have the chain of the backup, or what followed it. resumed: it was restored from this backup before, and the rest follows."
          enum:
            - restored
            - replaced
            - kept
            - resumed
          type: string
        says:
          description: The same for people.
          type: string
      required:
        - chain
        - says
      type: object
    RestoredDocuments:
      additionalProperties: false
      properties:
        kept:
          description: The store has one of that name.
          format: int64
          type: integer
        written:
          format: int64
          type: integer
      required:
        - written
        - kept
      type: object
    RestoredHistory:
      additionalProperties: false
      properties:
        added:
          format: int64
          type: integer
      required:
        - added
      type: object
    RestoredNumbers:
      additionalProperties: false
      properties:
        differ:
          description: Those of them that another side holds than in the backup.
          items:
            $ref: "#/components/schemas/DifferentSide"
          type: array
        kept:
          description: The store or this edge has a newer record.
          format: int64
          type: integer
        written:
          format: int64
          type: integer
      required:
        - written
        - kept
        - differ
      type: object
    RestoringDocument:
      additionalProperties: false
      properties:
        bytes:
          contentEncoding: base64
          type: string
        id:
          type: string
        kind:
          examples:
            - orders
          type: string
      required:
        - kind
        - id
        - bytes
      type: object
    RestoringDocuments:
      additionalProperties: false
      properties:
        documents:
          items:
            $ref: "#/components/schemas/RestoringDocument"
          type:
            - array
            - "null"
        last:
          description: Nothing follows.
          type: boolean
        lists:
          description: Numbers of live cutovers, a line each.
          items:
            contentEncoding: base64
            type: string
          type:
            - array
            - "null"
        revision:
          description: The one that was in force when the backup was made.
          type: string
      required:
        - revision
      type: object
    RestoringHistory:
      additionalProperties: false
      properties:
        numbers:
          additionalProperties:
            type: string
          description: The stored history, by number.
          type: object
      required:
        - numbers
      type: object
    RestoringNumbers:
      additionalProperties: false
      properties:
        rows:
          description: As numbers export --revisions writes them to a .jsonl file.
          type: string
      required:
        - rows
      type: object
    RevisionRef:
      additionalProperties: false
      properties:
        id:
          type: string
        number:
          format: int64
          minimum: 0
          type: integer
        since:
          description: When it was committed.
          format: date-time
          type: string
      required:
        - id
        - number
      type: object
    Selector:
      additionalProperties: false
      properties:
        all:
          description: Select without any other condition.
          type: boolean
        customer:
          maxLength: 256
          type: string
        due:
          description: today, tomorrow or a date, in the time zone of each item.
          examples:
            - "2026-03-03"
          maxLength: 10
          type: string
        losing:
          description: The losing provider.
          maxLength: 256
          type: string
      type: object
    Service:
      additionalProperties: false
      properties:
        at:
          format: date-time
          type: string
        by:
          type: string
        detail:
          type: string
        service:
          enum:
            - e911
            - cnam
            - messaging
            - directory
            - forwarding
          type: string
        state:
          description: "waived: somebody answers for it with their name."
          enum:
            - open
            - ordered
            - confirmed
            - failed
            - not_needed
            - waived
          type: string
      required:
        - service
        - state
      type: object
    SideCall:
      additionalProperties: false
      properties:
        at:
          format: date-time
          type: string
        call:
          type: string
        caller:
          type: string
        edge:
          type: string
        public_number:
          type: string
        routing_authority:
          type: string
      required:
        - routing_authority
        - at
        - edge
        - call
        - public_number
      type: object
    SideCalls:
      additionalProperties: false
      properties:
        answered:
          format: int64
          type: integer
        busy:
          description: "Reached, and not answered: busy, declined, no answer, or given up while it rang."
          format: int64
          type: integer
        dark:
          description: Why no call gets through there; left out while one does.
          type: string
        failed:
          format: int64
          type: integer
        routing_authority:
          enum:
            - legacy
            - speakops
          type: string
      required:
        - routing_authority
        - answered
        - busy
        - failed
      type: object
    Signal:
      additionalProperties: false
      properties:
        at:
          description: When it was seen; left out, now.
          format: date-time
          type: string
        call:
          description: Where to look it up.
          maxLength: 256
          type: string
        forwarded:
          description: The call went through somebody's forwarding.
          type: boolean
        kind:
          enum:
            - provider_webhook
            - routing_number
            - native_ingress
          type: string
        lrn:
          description: The rn of a call, in E.164; left out when it was dipped and not ported.
          maxLength: 32
          type: string
        on_net:
          description: The call never left the gaining provider.
          type: boolean
        originator:
          description: The network a call came from; wanted of all but provider_webhook.
          maxLength: 256
          type: string
        public_number:
          examples:
            - "+12025550143"
          maxLength: 32
          minLength: 1
          type: string
        source:
          description: Which provider says so.
          maxLength: 128
          type: string
      required:
        - kind
        - public_number
      type: object
    Starting:
      additionalProperties: false
      properties:
        confirm:
          description: "True: there is no chain anywhere that this store should have."
          type: boolean
        reason:
          maxLength: 256
          minLength: 1
          type: string
      required:
        - reason
        - confirm
      type: object
    Stats:
      additionalProperties: false
      properties:
        bytes:
          format: int64
          type: integer
        calls:
          format: int64
          type: integer
        cut:
          format: int64
          minimum: 0
          type: integer
        messages:
          format: int64
          minimum: 0
          type: integer
        refusals:
          format: int64
          minimum: 0
          type: integer
      required:
        - calls
        - messages
        - bytes
        - cut
        - refusals
      type: object
    Status:
      additionalProperties: false
      properties:
        calls:
          description: What became of them on each side, within the last minute.
          items:
            $ref: "#/components/schemas/SideCalls"
          type:
            - array
            - "null"
        clock_error_seconds:
          description: How wrong store time may be here, either way.
          format: double
          type: number
        config:
          description: Digest or path of the configuration in force.
          type: string
        config_loaded:
          description: When it took force.
          format: date-time
          type: string
        dialogs:
          format: int64
          type: integer
        draining:
          type: boolean
        edge:
          examples:
            - edge-1
          type: string
        held:
          description: Of these, waiting for the clock.
          format: int64
          type: integer
        in_flight:
          description: INVITEs without a final answer.
          format: int64
          type: integer
        listeners:
          items:
            $ref: "#/components/schemas/Listener"
          type: array
        numbers:
          format: int64
          type: integer
        override_count:
          description: Overrides that have not expired.
          format: int64
          type: integer
        overrides:
          description: The 20 of them that end first.
          items:
            $ref: "#/components/schemas/NumberRecord"
          type:
            - array
            - "null"
        panics:
          format: int64
          minimum: 0
          type: integer
        records_error:
          description: Why records are not written now.
          type: string
        records_lost:
          format: int64
          minimum: 0
          type: integer
        started:
          format: date-time
          type: string
        table_age_seconds:
          description: Since the store last confirmed the table; a year stands for never.
          format: double
          type: number
        version:
          type: string
      required:
        - edge
        - started
        - draining
        - listeners
        - in_flight
        - held
        - dialogs
        - numbers
        - table_age_seconds
        - clock_error_seconds
        - records_lost
        - panics
      type: object
    Step:
      additionalProperties: false
      properties:
        after_us:
          format: int64
          type: integer
        again:
          type: boolean
        at:
          format: date-time
          type: string
        cut:
          type: boolean
        line:
          type: string
        listener:
          type: string
        local:
          type: string
        note:
          type: string
        out:
          type: boolean
        peer:
          type: string
        text:
          type: string
        transport:
          type: string
        who:
          type: string
      required:
        - at
        - after_us
      type: object
    StepOf:
      additionalProperties: false
      properties:
        at:
          format: date-time
          type: string
        routing_authority:
          type: string
      required:
        - at
        - routing_authority
      type: object
    Switch:
      additionalProperties: false
      properties:
        at:
          description: "Default: as soon as it is armed."
          examples:
            - 22:00 America/Chicago
          maxLength: 100
          type: string
        customer:
          description: Adds all numbers of this customer.
          maxLength: 256
          type: string
        numbers:
          description: Numbers and ranges.
          items:
            type: string
          maxItems: 100000
          type:
            - array
            - "null"
        reason:
          maxLength: 256
          minLength: 1
          type: string
        to:
          enum:
            - speakops
            - legacy
          type: string
      required:
        - to
        - reason
      type: object
    TestCall:
      additionalProperties: false
      properties:
        answered:
          type: boolean
        because:
          type: string
        call:
          description: For its ladder.
          type: string
        code:
          description: The final response; left out when none came.
          format: int64
          type: integer
        gateway:
          type: string
        heard:
          description: The other end was heard, and not only silence.
          type: boolean
        problems:
          description: What to look at.
          items:
            type: string
          type: array
        public_number:
          type: string
        routing_authority:
          description: Which side got it; left out where the edge does not tell the test trunk (trust.diagnostics).
          type: string
        setup_ms:
          description: From the INVITE to the final response.
          format: int64
          type: integer
      required:
        - public_number
        - answered
        - heard
        - setup_ms
        - problems
      type: object
    TestCallTo:
      additionalProperties: false
      properties:
        routing_authority:
          description: Forces the call to this side; left out, the edge decides as for any call.
          enum:
            - legacy
            - speakops
          type: string
      type: object
    Trunk:
      additionalProperties: false
      properties:
        burst:
          format: int64
          type: integer
        concurrent:
          description: Of so many; absent for no limit.
          format: int64
          type: integer
        cps:
          description: Calls per second; absent for no limit.
          format: double
          type: number
        profile:
          examples:
            - twilio
          type: string
        sources:
          items:
            type: string
          type:
            - array
            - "null"
        tls_subject:
          type: string
        trunk:
          examples:
            - twilio-us
          type: string
        up:
          description: Calls that hold a place.
          format: int64
          type: integer
      required:
        - trunk
        - profile
        - up
      type: object
    TrunkList:
      additionalProperties: false
      properties:
        next:
          description: Pass this as after to get the next page. Absent on the last page.
          type: string
        total:
          description: Items that match the filter, on all pages. Only in a paged response.
          format: int64
          type: integer
        trunks:
          items:
            $ref: "#/components/schemas/Trunk"
          type: array
      required:
        - trunks
      type: object
    ViewLink:
      additionalProperties: false
      properties:
        by:
          description: Who made it.
          type: string
        cutover:
          type: string
        id:
          examples:
            - K7QX2M
          type: string
        secret:
          description: "Only in the answer that makes it: the link is /console/look/SECRET on any edge."
          type: string
        until:
          format: date-time
          type: string
      required:
        - id
        - cutover
        - by
        - until
      type: object
    ViewLinkList:
      additionalProperties: false
      properties:
        links:
          items:
            $ref: "#/components/schemas/ViewLink"
          type: array
        next:
          description: Pass this as after to get the next page. Absent on the last page.
          type: string
        total:
          description: Items that match the filter, on all pages. Only in a paged response.
          format: int64
          type: integer
      required:
        - links
      type: object
    Watch:
      additionalProperties: false
      properties:
        after:
          $ref: "#/components/schemas/WatchedCalls"
          description: Customers' calls on the new side.
        because:
          description: Why the numbers did not go back by themselves.
          type: string
        before:
          $ref: "#/components/schemas/WatchedCalls"
          description: "Customers' calls on the old side: in the same hours of the same weekday of four earlier weeks, and in the two hours before the flip where these were fewer than 20."
        finding:
          description: "worse: customers' calls fail more often than before; one_edge, broken: test calls fail on some, on most edges; not_everywhere: test calls by a carrier do not come here."
          enum:
            - too_few_calls
            - works
            - worse
            - one_edge
            - broken
            - not_everywhere
          type: string
        judged:
          description: When the figures were taken.
          format: date-time
          type: string
        over:
          description: The watch has ended, so the finding does not describe the present.
          type: boolean
        rollback:
          description: What the plan's rollback.auto does; left out when the plan has none.
          enum:
            - allowed
            - acts
            - acted
            - failed
          type: string
        says:
          type: string
        since:
          description: When that was found.
          format: date-time
          type: string
        tests:
          items:
            $ref: "#/components/schemas/WatchTests"
          type:
            - array
            - "null"
        unsure:
          description: Recent calls have failed, which may be chance. The finding is not works then.
          type: boolean
        until:
          description: It is watched until then.
          format: date-time
          type: string
      required:
        - finding
        - says
        - since
        - judged
        - until
        - before
        - after
      type: object
    WatchTests:
      additionalProperties: false
      properties:
        by_carrier:
          $ref: "#/components/schemas/CarrierTests"
          description: Left out where no carrier is configured, or the plan asks for none.
        calls:
          format: int64
          type: integer
        edge:
          type: string
        failed:
          format: int64
          type: integer
        last:
          description: What was wrong with the last one that failed.
          type: string
        uncalled:
          description: Why this edge places none.
          type: string
      required:
        - edge
        - calls
      type: object
    WatchedCalls:
      additionalProperties: false
      properties:
        answered:
          format: int64
          type: integer
        busy:
          description: Reached, and not answered.
          format: int64
          type: integer
        failed:
          format: int64
          type: integer
        one_way:
          description: Answered, and one end was not heard.
          format: int64
          type: integer
        short:
          description: Answered, and over within seconds.
          format: int64
          type: integer
      required:
        - answered
      type: object
    WithdrawnLink:
      additionalProperties: false
      properties:
        id:
          type: string
      required:
        - id
      type: object
  securitySchemes:
    token:
      description: "A token of admin.tokens, made by `sipedge token`. Roles: viewer looks, operator changes, approver approves too. While no token is configured, this machine may look without one."
      scheme: bearer
      type: http
info:
  description: What one edge shows, and what may be changed on it. Every error is application/problem+json (RFC 9457); because is one stable word, detail says what to do.
  title: sipedge admin API
  version: dev
openapi: 3.1.0
paths:
  /healthz:
    get:
      operationId: get-healthz
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Alive"
          description: OK
        "429":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Too Many Requests
        "500":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Internal Server Error
      summary: Does the process live?
      tags:
        - health
  /readyz:
    get:
      operationId: get-readyz
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Readiness"
          description: OK
        "429":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Too Many Requests
        "500":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Internal Server Error
        "503":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Readiness"
          description: Not ready
      summary: Should this edge get calls? 503 and the reasons when not
      tags:
        - health
  /v1/backup:
    get:
      description: Number records, orders, plans, approvals, the chain of revisions and the journal. cutoverctl restore takes it in again.
      operationId: get-backup
      responses:
        "200":
          content:
            application/gzip:
              schema:
                contentMediaType: application/octet-stream
                format: binary
                type: string
          description: The file
        "401":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unauthorized
        "403":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Forbidden
        "429":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Too Many Requests
        "500":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Internal Server Error
        "503":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Service Unavailable
      security:
        - token:
            - viewer
      summary: All that the fleet shares, as one file
      tags:
        - backup
  /v1/batches:
    post:
      description: Each cutover is checked and reported separately. All routing changes are made in one revision. Approving requires the approver role.
      operationId: run-batch
      parameters:
        - description: Names this change and no other. The same request under the same key is carried out once and gets the first answer again, for a day or until the edge restarts; another request under it is refused with 422.
          in: header
          name: Idempotency-Key
          schema:
            maxLength: 128
            type: string
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/Batch"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/BatchReport"
          description: OK
        "401":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unauthorized
        "403":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Forbidden
        "409":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Conflict
        "422":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unprocessable Entity
        "429":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Too Many Requests
        "500":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Internal Server Error
        "503":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Service Unavailable
      security:
        - token:
            - operator
      summary: Run an action on many cutovers
      tags:
        - cutovers
  /v1/batches/preview:
    post:
      operationId: preview-batch
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/BatchQuery"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/BatchPreview"
          description: OK
        "401":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unauthorized
        "403":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Forbidden
        "404":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Not Found
        "422":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unprocessable Entity
        "429":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Too Many Requests
        "500":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Internal Server Error
        "503":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Service Unavailable
      security:
        - token:
            - viewer
      summary: Preview an action on many cutovers
      tags:
        - cutovers
  /v1/build:
    get:
      operationId: get-build
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Build"
          description: OK
        "401":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unauthorized
        "403":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Forbidden
        "429":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Too Many Requests
        "500":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Internal Server Error
      security:
        - token:
            - operator
      summary: What this program was built from
      tags:
        - debug
  /v1/calls:
    get:
      operationId: list-calls
      parameters:
        - description: "Public number or caller: the whole with +, or the last digits."
          explode: false
          in: query
          name: number
          schema:
            description: "Public number or caller: the whole with +, or the last digits."
            maxLength: 32
            type: string
        - explode: false
          in: query
          name: trunk
          schema:
            maxLength: 128
            type: string
        - description: That answered, or was tried last.
          explode: false
          in: query
          name: gateway
          schema:
            description: That answered, or was tried last.
            maxLength: 128
            type: string
        - explode: false
          in: query
          name: route
          schema:
            maxLength: 128
            type: string
        - description: Where they went; none were refused by the edge.
          explode: false
          in: query
          name: routing_authority
          schema:
            description: Where they went; none were refused by the edge.
            enum:
              - legacy
              - speakops
              - none
            type: string
        - description: "Final response: 486, or 4xx."
          explode: false
          in: query
          name: code
          schema:
            description: "Final response: 486, or 4xx."
            pattern: ^([1-6][0-9][0-9]|[1-6]xx|)$
            type: string
        - description: Why it was decided as it was.
          explode: false
          in: query
          name: because
          schema:
            description: Why it was decided as it was.
            maxLength: 64
            type: string
        - description: What became of it.
          explode: false
          in: query
          name: outcome
          schema:
            description: What became of it.
            maxLength: 64
            type: string
        - explode: false
          in: query
          name: state
          schema:
            enum:
              - open
              - answered
              - ended
              - failed
              - refused
            type: string
        - description: Only failed and refused ones.
          explode: false
          in: query
          name: failed
          schema:
            description: Only failed and refused ones.
            type: boolean
        - description: Only calls of test trunks.
          explode: false
          in: query
          name: test
          schema:
            description: Only calls of test trunks.
            type: boolean
        - description: Begun at this instant or later.
          explode: false
          in: query
          name: since
          schema:
            description: Begun at this instant or later.
            format: date-time
            type: string
        - description: Begun before.
          explode: false
          in: query
          name: until
          schema:
            description: Begun before.
            format: date-time
            type: string
        - explode: false
          in: query
          name: limit
          schema:
            default: 100
            format: int64
            maximum: 10000
            minimum: 1
            type: integer
        - description: "Conditions on the fields of an item, all of which must hold: phase=armed,flipped; phase!=settled; customer_assignment~acme; due<2026-03-04T00:00:00Z. Join alternatives with |."
          explode: true
          in: query
          name: filter
          schema:
            description: "Conditions on the fields of an item, all of which must hold: phase=armed,flipped; phase!=settled; customer_assignment~acme; due<2026-03-04T00:00:00Z. Join alternatives with |."
            items:
              type: string
            maxItems: 16
            type:
              - array
              - "null"
        - description: The value of next in the previous page.
          explode: false
          in: query
          name: after
          schema:
            description: The value of next in the previous page.
            maxLength: 1024
            type: string
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/CallList"
          description: OK
        "401":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unauthorized
        "403":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Forbidden
        "422":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unprocessable Entity
        "429":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Too Many Requests
        "500":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Internal Server Error
      security:
        - token:
            - viewer
      summary: Calls of late, the latest first
      tags:
        - calls
  /v1/calls/live:
    get:
      description: Events of kind call have a Call as data; one of kind gap says how many were left out because they came too fast.
      operationId: follow-calls
      parameters:
        - description: "Public number or caller: the whole with +, or the last digits."
          explode: false
          in: query
          name: number
          schema:
            description: "Public number or caller: the whole with +, or the last digits."
            maxLength: 32
            type: string
        - explode: false
          in: query
          name: trunk
          schema:
            maxLength: 128
            type: string
        - description: That answered, or was tried last.
          explode: false
          in: query
          name: gateway
          schema:
            description: That answered, or was tried last.
            maxLength: 128
            type: string
        - explode: false
          in: query
          name: route
          schema:
            maxLength: 128
            type: string
        - description: Where they went; none were refused by the edge.
          explode: false
          in: query
          name: routing_authority
          schema:
            description: Where they went; none were refused by the edge.
            enum:
              - legacy
              - speakops
              - none
            type: string
        - description: "Final response: 486, or 4xx."
          explode: false
          in: query
          name: code
          schema:
            description: "Final response: 486, or 4xx."
            pattern: ^([1-6][0-9][0-9]|[1-6]xx|)$
            type: string
        - description: Why it was decided as it was.
          explode: false
          in: query
          name: because
          schema:
            description: Why it was decided as it was.
            maxLength: 64
            type: string
        - description: What became of it.
          explode: false
          in: query
          name: outcome
          schema:
            description: What became of it.
            maxLength: 64
            type: string
        - explode: false
          in: query
          name: state
          schema:
            enum:
              - open
              - answered
              - ended
              - failed
              - refused
            type: string
        - description: Only failed and refused ones.
          explode: false
          in: query
          name: failed
          schema:
            description: Only failed and refused ones.
            type: boolean
        - description: Only calls of test trunks.
          explode: false
          in: query
          name: test
          schema:
            description: Only calls of test trunks.
            type: boolean
        - description: Begun at this instant or later.
          explode: false
          in: query
          name: since
          schema:
            description: Begun at this instant or later.
            format: date-time
            type: string
        - description: Begun before.
          explode: false
          in: query
          name: until
          schema:
            description: Begun before.
            format: date-time
            type: string
        - explode: false
          in: query
          name: limit
          schema:
            default: 100
            format: int64
            maximum: 10000
            minimum: 1
            type: integer
      responses:
        "200":
          content:
            text/event-stream:
              schema:
                $ref: "#/components/schemas/Call"
          description: Events, until the client hangs up
        "401":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unauthorized
        "403":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Forbidden
        "422":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unprocessable Entity
        "429":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Too Many Requests
        "500":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Internal Server Error
        "503":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Service Unavailable
      security:
        - token:
            - viewer
      summary: Calls as their final responses go out, by server-sent events
      tags:
        - calls
  /v1/calls/{call}/ladder:
    get:
      operationId: get-ladder
      parameters:
        - description: The call's name, or the beginning of it.
          in: path
          name: call
          required: true
          schema:
            description: The call's name, or the beginning of it.
            maxLength: 24
            minLength: 6
            pattern: ^[0-9a-f]+$
            type: string
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Ladder"
          description: OK
        "401":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unauthorized
        "403":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Forbidden
        "404":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Not Found
        "422":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unprocessable Entity
        "429":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Too Many Requests
        "500":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Internal Server Error
      security:
        - token:
            - viewer
      summary: What crossed the wire for a call, message by message, with the decisions between
      tags:
        - calls
  /v1/calls/{call}/messages:
    get:
      operationId: get-messages
      parameters:
        - description: The call's name, or the beginning of it.
          in: path
          name: call
          required: true
          schema:
            description: The call's name, or the beginning of it.
            maxLength: 24
            minLength: 6
            pattern: ^[0-9a-f]+$
            type: string
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Ladder"
          description: OK
        "401":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unauthorized
        "403":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Forbidden
        "404":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Not Found
        "422":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unprocessable Entity
        "429":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Too Many Requests
        "500":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Internal Server Error
      security:
        - token:
            - operator
      summary: A call's ladder with the text of its messages; what authenticates somebody or opens media is blotted out
      tags:
        - calls
  /v1/calls/{call}/pcap:
    get:
      operationId: get-pcap
      parameters:
        - description: The call's name, or the beginning of it.
          in: path
          name: call
          required: true
          schema:
            description: The call's name, or the beginning of it.
            maxLength: 24
            minLength: 6
            pattern: ^[0-9a-f]+$
            type: string
      responses:
        "200":
          content:
            application/x-pcapng:
              schema:
                contentMediaType: application/octet-stream
                format: binary
                type: string
          description: The file
        "401":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unauthorized
        "403":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Forbidden
        "404":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Not Found
        "422":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unprocessable Entity
        "429":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Too Many Requests
        "500":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Internal Server Error
      security:
        - token:
            - operator
      summary: A call's messages as a pcapng file, as Wireshark reads it
      tags:
        - calls
  /v1/carriers/check:
    post:
      operationId: check-carriers
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/CarrierSelection"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/CarrierChecks"
          description: OK
        "401":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unauthorized
        "403":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Forbidden
        "404":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Not Found
        "422":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unprocessable Entity
        "429":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Too Many Requests
        "500":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Internal Server Error
      security:
        - token:
            - operator
      summary: Verify credentials, order parsing and webhook setup of carrier accounts, without changing anything
      tags:
        - orders
  /v1/carriers/orders:
    post:
      operationId: list-carrier-orders
      parameters:
        - description: "Conditions on the fields of an item, all of which must hold: phase=armed,flipped; phase!=settled; customer_assignment~acme; due<2026-03-04T00:00:00Z. Join alternatives with |."
          explode: true
          in: query
          name: filter
          schema:
            description: "Conditions on the fields of an item, all of which must hold: phase=armed,flipped; phase!=settled; customer_assignment~acme; due<2026-03-04T00:00:00Z. Join alternatives with |."
            items:
              type: string
            maxItems: 16
            type:
              - array
              - "null"
        - description: The value of next in the previous page.
          explode: false
          in: query
          name: after
          schema:
            description: The value of next in the previous page.
            maxLength: 1024
            type: string
        - description: Page size. With limit or after, items are sorted by ID; without a limit, all are returned.
          explode: false
          in: query
          name: limit
          schema:
            description: Page size. With limit or after, items are sorted by ID; without a limit, all are returned.
            format: int64
            minimum: 0
            type: integer
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/CarrierSelection"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OpenCarrierOrders"
          description: OK
        "401":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unauthorized
        "403":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Forbidden
        "404":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Not Found
        "422":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unprocessable Entity
        "429":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Too Many Requests
        "500":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Internal Server Error
        "503":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Service Unavailable
      security:
        - token:
            - operator
      summary: List the open port orders at carriers
      tags:
        - orders
  /v1/chain:
    get:
      operationId: get-chain
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Chain"
          description: OK
        "401":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unauthorized
        "403":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Forbidden
        "429":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Too Many Requests
        "500":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Internal Server Error
        "503":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Service Unavailable
      security:
        - token:
            - viewer
      summary: Where the chain of revisions stands
      tags:
        - fleet
  /v1/chain/init:
    post:
      operationId: init-chain
      parameters:
        - description: Names this change and no other. The same request under the same key is carried out once and gets the first answer again, for a day or until the edge restarts; another request under it is refused with 422.
          in: header
          name: Idempotency-Key
          schema:
            maxLength: 128
            type: string
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/Starting"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Chain"
          description: OK
        "401":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unauthorized
        "403":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Forbidden
        "409":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Conflict
        "422":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unprocessable Entity
        "429":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Too Many Requests
        "500":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Internal Server Error
        "503":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Service Unavailable
      security:
        - token:
            - operator
      summary: Begin a chain on a store that never had one
      tags:
        - fleet
  /v1/customers/{customer}/account:
    get:
      operationId: get-customer-account
      parameters:
        - description: The customer_assignment of the customer's numbers.
          in: path
          name: customer
          required: true
          schema:
            description: The customer_assignment of the customer's numbers.
            maxLength: 256
            minLength: 1
            type: string
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/CustomerAccount"
          description: OK
        "401":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unauthorized
        "403":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Forbidden
        "422":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unprocessable Entity
        "429":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Too Many Requests
        "500":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Internal Server Error
        "503":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Service Unavailable
      security:
        - token:
            - operator
      summary: Show the record that a customer's port-out requests are compared with
      tags:
        - orders
    patch:
      operationId: set-customer-account
      parameters:
        - description: Names this change and no other. The same request under the same key is carried out once and gets the first answer again, for a day or until the edge restarts; another request under it is refused with 422.
          in: header
          name: Idempotency-Key
          schema:
            maxLength: 128
            type: string
        - description: The customer_assignment of the customer's numbers.
          in: path
          name: customer
          required: true
          schema:
            description: The customer_assignment of the customer's numbers.
            maxLength: 256
            minLength: 1
            type: string
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/CustomerAccountChange"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/CustomerAccount"
          description: OK
        "401":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unauthorized
        "403":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Forbidden
        "409":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Conflict
        "422":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unprocessable Entity
        "429":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Too Many Requests
        "500":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Internal Server Error
        "503":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Service Unavailable
      security:
        - token:
            - operator
      summary: Set a customer's name, ZIP code, account number or port-out PIN
      tags:
        - orders
  /v1/cutovers:
    get:
      operationId: list-cutovers
      parameters:
        - description: "Conditions on the fields of an item, all of which must hold: phase=armed,flipped; phase!=settled; customer_assignment~acme; due<2026-03-04T00:00:00Z. Join alternatives with |."
          explode: true
          in: query
          name: filter
          schema:
            description: "Conditions on the fields of an item, all of which must hold: phase=armed,flipped; phase!=settled; customer_assignment~acme; due<2026-03-04T00:00:00Z. Join alternatives with |."
            items:
              type: string
            maxItems: 16
            type:
              - array
              - "null"
        - description: The value of next in the previous page.
          explode: false
          in: query
          name: after
          schema:
            description: The value of next in the previous page.
            maxLength: 1024
            type: string
        - description: Page size. With limit or after, items are sorted by ID; without a limit, all are returned.
          explode: false
          in: query
          name: limit
          schema:
            description: Page size. With limit or after, items are sorted by ID; without a limit, all are returned.
            format: int64
            minimum: 0
            type: integer
        - description: Leave out items that finished before this time. Unlike a filter, this spares the edge reading them.
          explode: false
          in: query
          name: since
          schema:
            description: Leave out items that finished before this time. Unlike a filter, this spares the edge reading them.
            format: date-time
            type: string
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/CutoverList"
          description: OK
        "401":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unauthorized
        "403":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Forbidden
        "422":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unprocessable Entity
        "429":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Too Many Requests
        "500":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Internal Server Error
      security:
        - token:
            - viewer
      summary: Every cutover, live ones first
      tags:
        - cutovers
  /v1/cutovers/{cutover}:
    get:
      operationId: get-cutover
      parameters:
        - in: path
          name: cutover
          required: true
          schema:
            examples:
              - c-7
            maxLength: 128
            minLength: 1
            type: string
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Cutover"
          description: OK
        "401":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unauthorized
        "403":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Forbidden
        "404":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Not Found
        "422":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unprocessable Entity
        "429":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Too Many Requests
        "500":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Internal Server Error
      security:
        - token:
            - viewer
      summary: One cutover, and how far it is
      tags:
        - cutovers
  /v1/cutovers/{cutover}/acknowledge:
    post:
      operationId: acknowledge-cutover
      parameters:
        - description: Names this change and no other. The same request under the same key is carried out once and gets the first answer again, for a day or until the edge restarts; another request under it is refused with 422.
          in: header
          name: Idempotency-Key
          schema:
            maxLength: 128
            type: string
        - in: path
          name: cutover
          required: true
          schema:
            examples:
              - c-7
            maxLength: 128
            minLength: 1
            type: string
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/Acknowledgement"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Lint"
          description: OK
        "401":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unauthorized
        "403":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Forbidden
        "404":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Not Found
        "409":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Conflict
        "422":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unprocessable Entity
        "429":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Too Many Requests
        "500":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Internal Server Error
        "503":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Service Unavailable
      security:
        - token:
            - operator
      summary: Take warnings of the lint upon oneself, by name
      tags:
        - cutovers
  /v1/cutovers/{cutover}/activate:
    post:
      description: For a cutover with mode on_evidence whose order came from the carrier. It flips when the carrier shows a number as active. When the carrier declines or says nothing, the numbers stay and people are paged.
      operationId: activate-cutover
      parameters:
        - description: Names this change and no other. The same request under the same key is carried out once and gets the first answer again, for a day or until the edge restarts; another request under it is refused with 422.
          in: header
          name: Idempotency-Key
          schema:
            maxLength: 128
            type: string
        - in: path
          name: cutover
          required: true
          schema:
            examples:
              - c-7
            maxLength: 128
            minLength: 1
            type: string
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/Activating"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Activation"
          description: OK
        "401":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unauthorized
        "403":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Forbidden
        "404":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Not Found
        "409":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Conflict
        "422":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unprocessable Entity
        "429":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Too Many Requests
        "500":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Internal Server Error
        "503":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Service Unavailable
      security:
        - token:
            - operator
      summary: Have the carrier activate the numbers of an armed cutover, which then flips by itself
      tags:
        - cutovers
  /v1/cutovers/{cutover}/approve:
    post:
      description: For approvers, and not for the author of the plan. It expires, an edit voids it, and it is good for one arming or one rollback. A rollback may be approved before the flip.
      operationId: approve-cutover
      parameters:
        - description: Names this change and no other. The same request under the same key is carried out once and gets the first answer again, for a day or until the edge restarts; another request under it is refused with 422.
          in: header
          name: Idempotency-Key
          schema:
            maxLength: 128
            type: string
        - in: path
          name: cutover
          required: true
          schema:
            examples:
              - c-7
            maxLength: 128
            minLength: 1
            type: string
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/Approving"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Cutover"
          description: OK
        "401":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unauthorized
        "403":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Forbidden
        "404":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Not Found
        "409":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Conflict
        "422":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unprocessable Entity
        "429":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Too Many Requests
        "500":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Internal Server Error
        "503":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Service Unavailable
      security:
        - token:
            - approver
      summary: Approve an action, as its proposal reads
      tags:
        - cutovers
  /v1/cutovers/{cutover}/arm:
    post:
      description: Wants an approval of another person. It is armed once every live member has journaled it.
      operationId: arm-cutover
      parameters:
        - description: Names this change and no other. The same request under the same key is carried out once and gets the first answer again, for a day or until the edge restarts; another request under it is refused with 422.
          in: header
          name: Idempotency-Key
          schema:
            maxLength: 128
            type: string
        - in: path
          name: cutover
          required: true
          schema:
            examples:
              - c-7
            maxLength: 128
            minLength: 1
            type: string
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/Acting"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Changed"
          description: OK
        "401":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unauthorized
        "403":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Forbidden
        "404":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Not Found
        "409":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Conflict
        "422":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unprocessable Entity
        "429":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Too Many Requests
        "500":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Internal Server Error
        "503":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Service Unavailable
      security:
        - token:
            - operator
      summary: Let it flip by itself
      tags:
        - cutovers
  /v1/cutovers/{cutover}/calls:
    get:
      description: From the arming on, for two hours. Calls of other edges are a second old, and come by Redis; while that is away only this edge's are known.
      operationId: get-cutover-calls
      parameters:
        - in: path
          name: cutover
          required: true
          schema:
            examples:
              - c-7
            maxLength: 128
            minLength: 1
            type: string
        - description: Decided at this instant or later; left out, all that are remembered.
          explode: false
          in: query
          name: since
          schema:
            description: Decided at this instant or later; left out, all that are remembered.
            format: date-time
            type: string
        - description: "Of an earlier answer: only what has changed since. It goes without since."
          explode: false
          in: query
          name: cursor
          schema:
            description: "Of an earlier answer: only what has changed since. It goes without since."
            maxLength: 64
            type: string
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/CutoverCalls"
          description: OK
        "401":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unauthorized
        "403":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Forbidden
        "422":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unprocessable Entity
        "429":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Too Many Requests
        "500":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Internal Server Error
      security:
        - token:
            - viewer
      summary: What became of the calls to its numbers, second by second, on every edge
      tags:
        - cutovers
  /v1/cutovers/{cutover}/cancel:
    post:
      operationId: cancel-cutover
      parameters:
        - description: Names this change and no other. The same request under the same key is carried out once and gets the first answer again, for a day or until the edge restarts; another request under it is refused with 422.
          in: header
          name: Idempotency-Key
          schema:
            maxLength: 128
            type: string
        - in: path
          name: cutover
          required: true
          schema:
            examples:
              - c-7
            maxLength: 128
            minLength: 1
            type: string
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/Acting"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Changed"
          description: OK
        "401":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unauthorized
        "403":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Forbidden
        "404":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Not Found
        "409":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Conflict
        "422":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unprocessable Entity
        "429":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Too Many Requests
        "500":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Internal Server Error
        "503":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Service Unavailable
      security:
        - token:
            - operator
      summary: Take it off the schedule
      tags:
        - cutovers
  /v1/cutovers/{cutover}/delete:
    post:
      description: Only one that never moved a number; its order stays.
      operationId: delete-cutover
      parameters:
        - description: Names this change and no other. The same request under the same key is carried out once and gets the first answer again, for a day or until the edge restarts; another request under it is refused with 422.
          in: header
          name: Idempotency-Key
          schema:
            maxLength: 128
            type: string
        - in: path
          name: cutover
          required: true
          schema:
            examples:
              - c-7
            maxLength: 128
            minLength: 1
            type: string
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/Deleting"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Deleted"
          description: OK
        "401":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unauthorized
        "403":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Forbidden
        "404":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Not Found
        "409":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Conflict
        "422":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unprocessable Entity
        "429":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Too Many Requests
        "500":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Internal Server Error
        "503":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Service Unavailable
      security:
        - token:
            - operator
      summary: Delete a cutover that was planned by mistake
      tags:
        - cutovers
  /v1/cutovers/{cutover}/flip:
    post:
      operationId: flip-cutover
      parameters:
        - description: Names this change and no other. The same request under the same key is carried out once and gets the first answer again, for a day or until the edge restarts; another request under it is refused with 422.
          in: header
          name: Idempotency-Key
          schema:
            maxLength: 128
            type: string
        - in: path
          name: cutover
          required: true
          schema:
            examples:
              - c-7
            maxLength: 128
            minLength: 1
            type: string
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/Acting"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Changed"
          description: OK
        "401":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unauthorized
        "403":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Forbidden
        "404":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Not Found
        "409":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Conflict
        "422":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unprocessable Entity
        "429":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Too Many Requests
        "500":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Internal Server Error
        "503":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Service Unavailable
      security:
        - token:
            - operator
      summary: "Flip now: as soon as every edge can know"
      tags:
        - cutovers
  /v1/cutovers/{cutover}/links:
    post:
      operationId: make-link
      parameters:
        - description: Names this change and no other. The same request under the same key is carried out once and gets the first answer again, for a day or until the edge restarts; another request under it is refused with 422.
          in: header
          name: Idempotency-Key
          schema:
            maxLength: 128
            type: string
        - in: path
          name: cutover
          required: true
          schema:
            examples:
              - c-7
            maxLength: 128
            minLength: 1
            type: string
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/MakingLink"
        required: true
      responses:
        "201":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ViewLink"
          description: Created
        "401":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unauthorized
        "403":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Forbidden
        "409":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Conflict
        "422":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unprocessable Entity
        "429":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Too Many Requests
        "500":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Internal Server Error
        "503":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Service Unavailable
      security:
        - token:
            - operator
      summary: Make a link by which people look at this cutover without a token, for at most 12 hours
      tags:
        - links
  /v1/cutovers/{cutover}/lint:
    get:
      operationId: lint-cutover
      parameters:
        - in: path
          name: cutover
          required: true
          schema:
            examples:
              - c-7
            maxLength: 128
            minLength: 1
            type: string
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Lint"
          description: OK
        "401":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unauthorized
        "403":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Forbidden
        "404":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Not Found
        "422":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unprocessable Entity
        "429":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Too Many Requests
        "500":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Internal Server Error
        "503":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Service Unavailable
      security:
        - token:
            - viewer
      summary: Everything that should be put right first
      tags:
        - cutovers
  /v1/cutovers/{cutover}/move:
    post:
      operationId: move-cutover
      parameters:
        - description: Names this change and no other. The same request under the same key is carried out once and gets the first answer again, for a day or until the edge restarts; another request under it is refused with 422.
          in: header
          name: Idempotency-Key
          schema:
            maxLength: 128
            type: string
        - in: path
          name: cutover
          required: true
          schema:
            examples:
              - c-7
            maxLength: 128
            minLength: 1
            type: string
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/Moving"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Changed"
          description: OK
        "401":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unauthorized
        "403":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Forbidden
        "404":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Not Found
        "409":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Conflict
        "422":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unprocessable Entity
        "429":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Too Many Requests
        "500":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Internal Server Error
        "503":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Service Unavailable
      security:
        - token:
            - operator
      summary: Flip at another instant
      tags:
        - cutovers
  /v1/cutovers/{cutover}/networks:
    get:
      description: Of all edges, from the arming on, for 90 days.
      operationId: get-cutover-networks
      parameters:
        - in: path
          name: cutover
          required: true
          schema:
            examples:
              - c-7
            maxLength: 128
            minLength: 1
            type: string
        - description: "Conditions on the fields of an item, all of which must hold: phase=armed,flipped; phase!=settled; customer_assignment~acme; due<2026-03-04T00:00:00Z. Join alternatives with |."
          explode: true
          in: query
          name: filter
          schema:
            description: "Conditions on the fields of an item, all of which must hold: phase=armed,flipped; phase!=settled; customer_assignment~acme; due<2026-03-04T00:00:00Z. Join alternatives with |."
            items:
              type: string
            maxItems: 16
            type:
              - array
              - "null"
        - description: The value of next in the previous page.
          explode: false
          in: query
          name: after
          schema:
            description: The value of next in the previous page.
            maxLength: 1024
            type: string
        - description: Page size. With limit or after, items are sorted by ID; without a limit, all are returned.
          explode: false
          in: query
          name: limit
          schema:
            description: Page size. With limit or after, items are sorted by ID; without a limit, all are returned.
            format: int64
            minimum: 0
            type: integer
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/CutoverNetworks"
          description: OK
        "401":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unauthorized
        "403":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Forbidden
        "422":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unprocessable Entity
        "429":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Too Many Requests
        "500":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Internal Server Error
        "503":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Service Unavailable
      security:
        - token:
            - viewer
      summary: By which networks calls to its numbers come, and who still comes by way of the old provider
      tags:
        - cutovers
  /v1/cutovers/{cutover}/notes:
    post:
      operationId: note-cutover
      parameters:
        - description: Names this change and no other. The same request under the same key is carried out once and gets the first answer again, for a day or until the edge restarts; another request under it is refused with 422.
          in: header
          name: Idempotency-Key
          schema:
            maxLength: 128
            type: string
        - in: path
          name: cutover
          required: true
          schema:
            examples:
              - c-7
            maxLength: 128
            minLength: 1
            type: string
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/Remark"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/JournalEntry"
          description: OK
        "401":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unauthorized
        "403":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Forbidden
        "404":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Not Found
        "409":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Conflict
        "422":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unprocessable Entity
        "429":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Too Many Requests
        "500":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Internal Server Error
        "503":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Service Unavailable
      security:
        - token:
            - operator
      summary: Write a note into the journal, with one's name
      tags:
        - cutovers
  /v1/cutovers/{cutover}/proposal:
    get:
      operationId: get-proposal
      parameters:
        - in: path
          name: cutover
          required: true
          schema:
            examples:
              - c-7
            maxLength: 128
            minLength: 1
            type: string
        - explode: false
          in: query
          name: action
          required: true
          schema:
            enum:
              - arm
              - cancel
              - move
              - flip
              - rollback
            type: string
        - description: "Of a move: an instant, or a wall time and its zone."
          explode: false
          in: query
          name: at
          schema:
            description: "Of a move: an instant, or a wall time and its zone."
            maxLength: 100
            type: string
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Proposal"
          description: OK
        "401":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unauthorized
        "403":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Forbidden
        "404":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Not Found
        "409":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Conflict
        "422":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unprocessable Entity
        "429":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Too Many Requests
        "500":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Internal Server Error
      security:
        - token:
            - viewer
      summary: What would this action change? Nothing is changed by asking
      tags:
        - cutovers
  /v1/cutovers/{cutover}/rehearsal:
    get:
      operationId: get-rehearsal
      parameters:
        - in: path
          name: cutover
          required: true
          schema:
            examples:
              - c-7
            maxLength: 128
            minLength: 1
            type: string
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Rehearsal"
          description: OK
        "401":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unauthorized
        "403":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Forbidden
        "404":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Not Found
        "422":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unprocessable Entity
        "429":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Too Many Requests
        "500":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Internal Server Error
        "503":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Service Unavailable
      security:
        - token:
            - viewer
      summary: The last rehearsal of a cutover, passed or not
      tags:
        - cutovers
  /v1/cutovers/{cutover}/rehearse:
    post:
      description: An approval to arm wants its result.
      operationId: rehearse-cutover
      parameters:
        - description: Names this change and no other. The same request under the same key is carried out once and gets the first answer again, for a day or until the edge restarts; another request under it is refused with 422.
          in: header
          name: Idempotency-Key
          schema:
            maxLength: 128
            type: string
        - in: path
          name: cutover
          required: true
          schema:
            examples:
              - c-7
            maxLength: 128
            minLength: 1
            type: string
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Rehearsal"
          description: OK
        "401":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unauthorized
        "403":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Forbidden
        "404":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Not Found
        "409":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Conflict
        "422":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unprocessable Entity
        "429":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Too Many Requests
        "500":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Internal Server Error
        "503":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Service Unavailable
      security:
        - token:
            - operator
      summary: Lint, ask every edge about every number, probe, and place a test call per side
      tags:
        - cutovers
  /v1/cutovers/{cutover}/rollback:
    post:
      description: Wants an approval of another person.
      operationId: rollback-cutover
      parameters:
        - description: Names this change and no other. The same request under the same key is carried out once and gets the first answer again, for a day or until the edge restarts; another request under it is refused with 422.
          in: header
          name: Idempotency-Key
          schema:
            maxLength: 128
            type: string
        - in: path
          name: cutover
          required: true
          schema:
            examples:
              - c-7
            maxLength: 128
            minLength: 1
            type: string
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/Acting"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Changed"
          description: OK
        "401":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unauthorized
        "403":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Forbidden
        "404":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Not Found
        "409":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Conflict
        "422":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unprocessable Entity
        "429":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Too Many Requests
        "500":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Internal Server Error
        "503":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Service Unavailable
      security:
        - token:
            - operator
      summary: Give the numbers back, as soon as every edge can know
      tags:
        - cutovers
  /v1/cutovers/{cutover}/signals:
    post:
      description: For a provider's webhook, which brings a token of its own with the role operator, and for whatever watches calls. What does not count is answered with why.
      operationId: signal-cutover
      parameters:
        - description: Names this change and no other. The same request under the same key is carried out once and gets the first answer again, for a day or until the edge restarts; another request under it is refused with 422.
          in: header
          name: Idempotency-Key
          schema:
            maxLength: 128
            type: string
        - in: path
          name: cutover
          required: true
          schema:
            examples:
              - c-7
            maxLength: 128
            minLength: 1
            type: string
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/Signal"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Evidence"
          description: OK
        "401":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unauthorized
        "403":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Forbidden
        "404":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Not Found
        "409":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Conflict
        "422":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unprocessable Entity
        "429":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Too Many Requests
        "500":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Internal Server Error
        "503":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Service Unavailable
      security:
        - token:
            - operator
      summary: Tell a cutover that goes by evidence what was seen
      tags:
        - cutovers
  /v1/edges:
    get:
      operationId: list-edges
      parameters:
        - description: "Conditions on the fields of an item, all of which must hold: phase=armed,flipped; phase!=settled; customer_assignment~acme; due<2026-03-04T00:00:00Z. Join alternatives with |."
          explode: true
          in: query
          name: filter
          schema:
            description: "Conditions on the fields of an item, all of which must hold: phase=armed,flipped; phase!=settled; customer_assignment~acme; due<2026-03-04T00:00:00Z. Join alternatives with |."
            items:
              type: string
            maxItems: 16
            type:
              - array
              - "null"
        - description: The value of next in the previous page.
          explode: false
          in: query
          name: after
          schema:
            description: The value of next in the previous page.
            maxLength: 1024
            type: string
        - description: Page size. With limit or after, items are sorted by ID; without a limit, all are returned.
          explode: false
          in: query
          name: limit
          schema:
            description: Page size. With limit or after, items are sorted by ID; without a limit, all are returned.
            format: int64
            minimum: 0
            type: integer
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/FleetList"
          description: OK
        "401":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unauthorized
        "403":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Forbidden
        "422":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unprocessable Entity
        "429":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Too Many Requests
        "500":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Internal Server Error
        "503":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Service Unavailable
      security:
        - token:
            - viewer
      summary: Every edge of the fleet, by its last heartbeat
      tags:
        - fleet
  /v1/edges/{edge}/declare-off:
    post:
      description: A missing edge blocks arming, cancelling and rolling back, because it might still carry calls. This says that it does not. It is never taken back; the edge comes back as another.
      operationId: declare-off
      parameters:
        - description: Names this change and no other. The same request under the same key is carried out once and gets the first answer again, for a day or until the edge restarts; another request under it is refused with 422.
          in: header
          name: Idempotency-Key
          schema:
            maxLength: 128
            type: string
        - in: path
          name: edge
          required: true
          schema:
            examples:
              - edge-2~9x4c
            maxLength: 128
            minLength: 1
            type: string
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/DeclaringOff"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DeclaredOff"
          description: OK
        "401":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unauthorized
        "403":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Forbidden
        "404":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Not Found
        "409":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Conflict
        "422":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unprocessable Entity
        "429":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Too Many Requests
        "500":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Internal Server Error
        "503":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Service Unavailable
      security:
        - token:
            - operator
      summary: Declare that an edge is stopped for good
      tags:
        - fleet
  /v1/events:
    get:
      description: "Each event has an id, its kind as event, and as data the JSON of Event. Two kinds are the stream's own: gap says that events were missed (its data says why): read anew what you keep; and a comment comes every 15 s while nothing else does. The stream ends when tokens change or the edge stops; ask again with Last-Event-ID."
      operationId: stream-events
      parameters:
        - description: "The last event that was seen: go on behind it. 0 is all that is remembered; without it, from now on."
          in: header
          name: Last-Event-ID
          schema:
            description: "The last event that was seen: go on behind it. 0 is all that is remembered; without it, from now on."
            type: string
        - description: Only kinds that begin so, such as cutover.
          explode: true
          in: query
          name: kind
          schema:
            description: Only kinds that begin so, such as cutover.
            items:
              type: string
            maxItems: 16
            type:
              - array
              - "null"
      responses:
        "200":
          content:
            text/event-stream:
              schema:
                $ref: "#/components/schemas/Event"
          description: Events, until the client hangs up
        "401":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unauthorized
        "403":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Forbidden
        "422":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unprocessable Entity
        "429":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Too Many Requests
        "500":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Internal Server Error
        "503":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Service Unavailable
      security:
        - token:
            - viewer
      summary: What happens, as it happens, by server-sent events
      tags:
        - events
  /v1/explain:
    get:
      description: Asks the code that decides calls, with the table, configuration and clock it has now. Nothing is counted or charged.
      operationId: explain
      parameters:
        - description: The called number.
          explode: false
          in: query
          name: number
          required: true
          schema:
            description: The called number.
            examples:
              - "+12025550143"
            maxLength: 64
            minLength: 1
            type: string
        - description: The instant; left out, now.
          explode: false
          in: query
          name: at
          schema:
            description: The instant; left out, now.
            format: date-time
            type: string
        - description: The trunk the call comes on.
          explode: false
          in: query
          name: trunk
          schema:
            description: The trunk the call comes on.
            maxLength: 128
            type: string
        - description: The caller, for the loop guard.
          explode: false
          in: query
          name: caller
          schema:
            description: The caller, for the loop guard.
            maxLength: 64
            type: string
        - description: A test override.
          explode: false
          in: query
          name: forced
          schema:
            description: A test override.
            enum:
              - legacy
              - speakops
            type: string
        - description: An emergency call-back.
          explode: false
          in: query
          name: psap
          schema:
            description: An emergency call-back.
            type: boolean
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Explanation"
          description: OK
        "401":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unauthorized
        "403":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Forbidden
        "422":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unprocessable Entity
        "429":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Too Many Requests
        "500":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Internal Server Error
      security:
        - token:
            - viewer
      summary: Where would this call go, why, and what would change the answer?
      tags:
        - explain
    post:
      description: Asks the code that decides calls, with the table, configuration and clock it has now. Nothing is counted or charged.
      operationId: explain-many
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/QuestionList"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ExplanationList"
          description: OK
        "401":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unauthorized
        "403":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Forbidden
        "422":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unprocessable Entity
        "429":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Too Many Requests
        "500":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Internal Server Error
      security:
        - token:
            - viewer
      summary: The same for up to a thousand calls
      tags:
        - explain
  /v1/gateways:
    get:
      operationId: list-gateways
      parameters:
        - description: "Conditions on the fields of an item, all of which must hold: phase=armed,flipped; phase!=settled; customer_assignment~acme; due<2026-03-04T00:00:00Z. Join alternatives with |."
          explode: true
          in: query
          name: filter
          schema:
            description: "Conditions on the fields of an item, all of which must hold: phase=armed,flipped; phase!=settled; customer_assignment~acme; due<2026-03-04T00:00:00Z. Join alternatives with |."
            items:
              type: string
            maxItems: 16
            type:
              - array
              - "null"
        - description: The value of next in the previous page.
          explode: false
          in: query
          name: after
          schema:
            description: The value of next in the previous page.
            maxLength: 1024
            type: string
        - description: Page size. With limit or after, items are sorted by ID; without a limit, all are returned.
          explode: false
          in: query
          name: limit
          schema:
            description: Page size. With limit or after, items are sorted by ID; without a limit, all are returned.
            format: int64
            minimum: 0
            type: integer
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/GatewayList"
          description: OK
        "401":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unauthorized
        "403":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Forbidden
        "422":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unprocessable Entity
        "429":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Too Many Requests
        "500":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Internal Server Error
      security:
        - token:
            - viewer
      summary: Every gateway and its health
      tags:
        - gateways
  /v1/journal:
    get:
      operationId: list-journal
      parameters:
        - description: As for other lists. A filtered page can be short or empty although next is set.
          explode: true
          in: query
          name: filter
          schema:
            description: As for other lists. A filtered page can be short or empty although next is set.
            items:
              type: string
            maxItems: 16
            type:
              - array
              - "null"
        - description: Start after this entry. -N starts N entries before the end, for N up to 10,000.
          explode: false
          in: query
          name: after
          schema:
            description: Start after this entry. -N starts N entries before the end, for N up to 10,000.
            maxLength: 64
            type: string
        - explode: false
          in: query
          name: limit
          schema:
            default: 100
            format: int64
            maximum: 1000
            minimum: 1
            type: integer
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/JournalPage"
          description: OK
        "401":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unauthorized
        "403":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Forbidden
        "422":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unprocessable Entity
        "429":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Too Many Requests
        "500":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Internal Server Error
        "503":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Service Unavailable
      security:
        - token:
            - viewer
      summary: Every step of every cutover, who took it and when
      tags:
        - journal
  /v1/journal/verify:
    get:
      operationId: verify-journal
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/JournalVerdict"
          description: OK
        "401":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unauthorized
        "403":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Forbidden
        "429":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Too Many Requests
        "500":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Internal Server Error
        "503":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Service Unavailable
      security:
        - token:
            - viewer
      summary: Check every hash of the journal
      tags:
        - journal
  /v1/limits:
    get:
      operationId: list-limits
      parameters:
        - description: "Conditions on the fields of an item, all of which must hold: phase=armed,flipped; phase!=settled; customer_assignment~acme; due<2026-03-04T00:00:00Z. Join alternatives with |."
          explode: true
          in: query
          name: filter
          schema:
            description: "Conditions on the fields of an item, all of which must hold: phase=armed,flipped; phase!=settled; customer_assignment~acme; due<2026-03-04T00:00:00Z. Join alternatives with |."
            items:
              type: string
            maxItems: 16
            type:
              - array
              - "null"
        - description: The value of next in the previous page.
          explode: false
          in: query
          name: after
          schema:
            description: The value of next in the previous page.
            maxLength: 1024
            type: string
        - description: Page size. With limit or after, items are sorted by ID; without a limit, all are returned.
          explode: false
          in: query
          name: limit
          schema:
            description: Page size. With limit or after, items are sorted by ID; without a limit, all are returned.
            format: int64
            minimum: 0
            type: integer
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/LimitList"
          description: OK
        "401":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unauthorized
        "403":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Forbidden
        "422":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unprocessable Entity
        "429":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Too Many Requests
        "500":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Internal Server Error
      security:
        - token:
            - viewer
      summary: Every trunk's limits, the share in force here, and the load of the edge
      tags:
        - limits
  /v1/links:
    get:
      operationId: list-links
      parameters:
        - description: "Conditions on the fields of an item, all of which must hold: phase=armed,flipped; phase!=settled; customer_assignment~acme; due<2026-03-04T00:00:00Z. Join alternatives with |."
          explode: true
          in: query
          name: filter
          schema:
            description: "Conditions on the fields of an item, all of which must hold: phase=armed,flipped; phase!=settled; customer_assignment~acme; due<2026-03-04T00:00:00Z. Join alternatives with |."
            items:
              type: string
            maxItems: 16
            type:
              - array
              - "null"
        - description: The value of next in the previous page.
          explode: false
          in: query
          name: after
          schema:
            description: The value of next in the previous page.
            maxLength: 1024
            type: string
        - description: Page size. With limit or after, items are sorted by ID; without a limit, all are returned.
          explode: false
          in: query
          name: limit
          schema:
            description: Page size. With limit or after, items are sorted by ID; without a limit, all are returned.
            format: int64
            minimum: 0
            type: integer
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ViewLinkList"
          description: OK
        "401":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unauthorized
        "403":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Forbidden
        "422":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unprocessable Entity
        "429":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Too Many Requests
        "500":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Internal Server Error
        "503":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Service Unavailable
      security:
        - token:
            - viewer
      summary: Links by which people look at one cutover without a token
      tags:
        - links
  /v1/links/{id}:
    delete:
      operationId: withdraw-link
      parameters:
        - description: Names this change and no other. The same request under the same key is carried out once and gets the first answer again, for a day or until the edge restarts; another request under it is refused with 422.
          in: header
          name: Idempotency-Key
          schema:
            maxLength: 128
            type: string
        - in: path
          name: id
          required: true
          schema:
            maxLength: 32
            minLength: 1
            type: string
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/WithdrawnLink"
          description: OK
        "401":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unauthorized
        "403":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Forbidden
        "409":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Conflict
        "422":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unprocessable Entity
        "429":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Too Many Requests
        "500":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Internal Server Error
        "503":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Service Unavailable
      security:
        - token:
            - operator
      summary: Withdraw a link; what is not there is no error
      tags:
        - links
  /v1/log-level:
    get:
      operationId: get-log-level
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/LogLevel"
          description: OK
        "401":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unauthorized
        "403":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Forbidden
        "429":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Too Many Requests
        "500":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Internal Server Error
      security:
        - token:
            - viewer
      summary: The level of the log
      tags:
        - log
    put:
      operationId: set-log-level
      parameters:
        - description: Names this change and no other. The same request under the same key is carried out once and gets the first answer again, for a day or until the edge restarts; another request under it is refused with 422.
          in: header
          name: Idempotency-Key
          schema:
            maxLength: 128
            type: string
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/LogLevel"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/LogLevel"
          description: OK
        "401":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unauthorized
        "403":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Forbidden
        "409":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Conflict
        "422":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unprocessable Entity
        "429":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Too Many Requests
        "500":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Internal Server Error
      security:
        - token:
            - operator
      summary: Set the level of the log, until it is set again or the edge restarts
      tags:
        - log
  /v1/lookups:
    post:
      description: Lookups cost money, so this requires the role operator. A source that fails yields the status unknown. No record is changed.
      operationId: look-up-numbers
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/LookupRequest"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Lookups"
          description: OK
        "401":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unauthorized
        "403":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Forbidden
        "409":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Conflict
        "422":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unprocessable Entity
        "429":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Too Many Requests
        "500":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Internal Server Error
        "503":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Service Unavailable
      security:
        - token:
            - operator
      summary: Look up the LRN, carrier and last port of numbers
      tags:
        - numbers
  /v1/lost-numbers:
    get:
      operationId: list-lost-numbers
      parameters:
        - description: "Conditions on the fields of an item, all of which must hold: phase=armed,flipped; phase!=settled; customer_assignment~acme; due<2026-03-04T00:00:00Z. Join alternatives with |."
          explode: true
          in: query
          name: filter
          schema:
            description: "Conditions on the fields of an item, all of which must hold: phase=armed,flipped; phase!=settled; customer_assignment~acme; due<2026-03-04T00:00:00Z. Join alternatives with |."
            items:
              type: string
            maxItems: 16
            type:
              - array
              - "null"
        - description: The value of next in the previous page.
          explode: false
          in: query
          name: after
          schema:
            description: The value of next in the previous page.
            maxLength: 1024
            type: string
        - explode: false
          in: query
          name: limit
          schema:
            default: 1000
            format: int64
            maximum: 10000
            minimum: 1
            type: integer
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/LostPage"
          description: OK
        "401":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unauthorized
        "403":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Forbidden
        "422":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unprocessable Entity
        "429":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Too Many Requests
        "500":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Internal Server Error
      security:
        - token:
            - viewer
      summary: Records that Redis has lost and this edge still has, and goes on serving
      tags:
        - numbers
  /v1/lost-numbers/reapply:
    post:
      description: Only an edge with redis.writer writes numbers. Doing it again, or on several edges, does no harm.
      operationId: reapply-lost-numbers
      parameters:
        - description: Names this change and no other. The same request under the same key is carried out once and gets the first answer again, for a day or until the edge restarts; another request under it is refused with 422.
          in: header
          name: Idempotency-Key
          schema:
            maxLength: 128
            type: string
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Reapplied"
          description: OK
        "401":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unauthorized
        "403":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Forbidden
        "409":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Conflict
        "429":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Too Many Requests
        "500":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Internal Server Error
        "503":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Service Unavailable
      security:
        - token:
            - operator
      summary: Write again what Redis has lost; what it holds that is newer stays
      tags:
        - numbers
  /v1/number-requests:
    get:
      operationId: list-number-requests
      parameters:
        - description: "Conditions on the fields of an item, all of which must hold: phase=armed,flipped; phase!=settled; customer_assignment~acme; due<2026-03-04T00:00:00Z. Join alternatives with |."
          explode: true
          in: query
          name: filter
          schema:
            description: "Conditions on the fields of an item, all of which must hold: phase=armed,flipped; phase!=settled; customer_assignment~acme; due<2026-03-04T00:00:00Z. Join alternatives with |."
            items:
              type: string
            maxItems: 16
            type:
              - array
              - "null"
        - description: The value of next in the previous page.
          explode: false
          in: query
          name: after
          schema:
            description: The value of next in the previous page.
            maxLength: 1024
            type: string
        - description: Page size. With limit or after, items are sorted by ID; without a limit, all are returned.
          explode: false
          in: query
          name: limit
          schema:
            description: Page size. With limit or after, items are sorted by ID; without a limit, all are returned.
            format: int64
            minimum: 0
            type: integer
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/NumberRequestList"
          description: OK
        "401":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unauthorized
        "403":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Forbidden
        "422":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unprocessable Entity
        "429":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Too Many Requests
        "500":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Internal Server Error
        "503":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Service Unavailable
      security:
        - token:
            - viewer
      summary: List changes to number records that wait for approval
      tags:
        - numbers
  /v1/numbers:
    get:
      operationId: list-numbers
      parameters:
        - description: "Begin behind this number: next of the page before."
          explode: false
          in: query
          name: after
          schema:
            description: "Begin behind this number: next of the page before."
            maxLength: 32
            type: string
        - explode: false
          in: query
          name: limit
          schema:
            default: 100
            format: int64
            maximum: 1000
            minimum: 1
            type: integer
        - description: Only numbers that begin so, such as +1202.
          explode: false
          in: query
          name: prefix
          schema:
            description: Only numbers that begin so, such as +1202.
            maxLength: 32
            type: string
        - description: Only numbers that end so, such as 0143.
          explode: false
          in: query
          name: suffix
          schema:
            description: Only numbers that end so, such as 0143.
            maxLength: 15
            pattern: ^[0-9]*$
            type: string
        - explode: false
          in: query
          name: porting_state
          schema:
            maxLength: 40
            type: string
        - explode: false
          in: query
          name: routing_authority
          schema:
            enum:
              - legacy
              - speakops
              - none
            type: string
        - explode: false
          in: query
          name: customer_assignment
          schema:
            maxLength: 256
            type: string
        - description: Only numbers with an override.
          explode: false
          in: query
          name: override
          schema:
            description: Only numbers with an override.
            type: boolean
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/NumberPage"
          description: OK
        "401":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unauthorized
        "403":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Forbidden
        "422":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unprocessable Entity
        "429":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Too Many Requests
        "500":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Internal Server Error
        "503":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Service Unavailable
      security:
        - token:
            - viewer
      summary: The numbers of this edge's table, in order, a page at a time
      tags:
        - numbers
  /v1/numbers/{number}:
    delete:
      operationId: delete-number
      parameters:
        - description: Names this change and no other. The same request under the same key is carried out once and gets the first answer again, for a day or until the edge restarts; another request under it is refused with 422.
          in: header
          name: Idempotency-Key
          schema:
            maxLength: 128
            type: string
        - description: In E.164.
          in: path
          name: number
          required: true
          schema:
            description: In E.164.
            examples:
              - "+12025550143"
            maxLength: 32
            type: string
        - description: Only the record of this revision.
          in: header
          name: If-Match
          schema:
            description: Only the record of this revision.
            maxLength: 32
            type: string
        - description: For the history and the journal.
          explode: false
          in: query
          name: reason
          schema:
            description: For the history and the journal.
            maxLength: 256
            type: string
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/NumberOutcome"
          description: OK
        "401":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unauthorized
        "403":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Forbidden
        "409":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Conflict
        "412":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Precondition Failed
        "422":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unprocessable Entity
        "429":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Too Many Requests
        "500":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Internal Server Error
        "503":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Service Unavailable
      security:
        - token:
            - operator
      summary: Delete a number's record; one that is not there is no error
      tags:
        - numbers
    get:
      operationId: get-number
      parameters:
        - description: In E.164.
          in: path
          name: number
          required: true
          schema:
            description: In E.164.
            examples:
              - "+12025550143"
            maxLength: 32
            type: string
        - description: What this edge believes, or what the store says.
          explode: false
          in: query
          name: from
          schema:
            default: table
            description: What this edge believes, or what the store says.
            enum:
              - table
              - store
            type: string
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/NumberRecord"
          description: OK
        "401":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unauthorized
        "403":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Forbidden
        "404":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Not Found
        "422":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unprocessable Entity
        "429":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Too Many Requests
        "500":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Internal Server Error
        "503":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Service Unavailable
      security:
        - token:
            - viewer
      summary: What is believed about a number
      tags:
        - numbers
    patch:
      description: Without If-Match it is written over what was read a moment before; when someone else is faster, nothing is written and the answer is 409. Only an edge with redis.writer writes numbers.
      operationId: set-number
      parameters:
        - description: Names this change and no other. The same request under the same key is carried out once and gets the first answer again, for a day or until the edge restarts; another request under it is refused with 422.
          in: header
          name: Idempotency-Key
          schema:
            maxLength: 128
            type: string
        - description: In E.164.
          in: path
          name: number
          required: true
          schema:
            description: In E.164.
            examples:
              - "+12025550143"
            maxLength: 32
            type: string
        - description: Only over the record of this revision; * is any that is there.
          in: header
          name: If-Match
          schema:
            description: Only over the record of this revision; * is any that is there.
            maxLength: 32
            type: string
        - description: "* writes only where there is no record."
          in: header
          name: If-None-Match
          schema:
            description: "* writes only where there is no record."
            enum:
              - "*"
              - ""
            type: string
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/NumberChange"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/NumberOutcome"
          description: OK
        "401":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unauthorized
        "403":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Forbidden
        "409":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Conflict
        "412":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Precondition Failed
        "422":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unprocessable Entity
        "429":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Too Many Requests
        "500":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Internal Server Error
        "503":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Service Unavailable
      security:
        - token:
            - operator
      summary: Set fields of a number's record, or make one
      tags:
        - numbers
  /v1/numbers/{number}/changes:
    get:
      operationId: get-number-changes
      parameters:
        - description: In E.164.
          in: path
          name: number
          required: true
          schema:
            description: In E.164.
            examples:
              - "+12025550143"
            maxLength: 32
            type: string
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RecordChanges"
          description: OK
        "401":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unauthorized
        "403":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Forbidden
        "422":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unprocessable Entity
        "429":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Too Many Requests
        "500":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Internal Server Error
        "503":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Service Unavailable
      security:
        - token:
            - viewer
      summary: Show who changed a number's record, when, how and why
      tags:
        - numbers
  /v1/numbers/{number}/history:
    get:
      operationId: get-number-history
      parameters:
        - description: In E.164.
          in: path
          name: number
          required: true
          schema:
            description: In E.164.
            examples:
              - "+12025550143"
            maxLength: 32
            type: string
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/NumberHistory"
          description: OK
        "401":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unauthorized
        "403":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Forbidden
        "422":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unprocessable Entity
        "429":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Too Many Requests
        "500":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Internal Server Error
        "503":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Service Unavailable
      security:
        - token:
            - viewer
      summary: The orders that a number is or was in, and every step of them
      tags:
        - numbers
  /v1/numbers/{number}/request:
    delete:
      operationId: withdraw-number-change
      parameters:
        - description: Names this change and no other. The same request under the same key is carried out once and gets the first answer again, for a day or until the edge restarts; another request under it is refused with 422.
          in: header
          name: Idempotency-Key
          schema:
            maxLength: 128
            type: string
        - description: In E.164.
          in: path
          name: number
          required: true
          schema:
            description: In E.164.
            examples:
              - "+12025550143"
            maxLength: 32
            type: string
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/NumberRequest"
          description: OK
        "401":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unauthorized
        "403":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Forbidden
        "404":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Not Found
        "409":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Conflict
        "422":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unprocessable Entity
        "429":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Too Many Requests
        "500":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Internal Server Error
        "503":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Service Unavailable
      security:
        - token:
            - operator
      summary: Withdraw or decline a request
      tags:
        - numbers
    post:
      operationId: request-number-change
      parameters:
        - description: Names this change and no other. The same request under the same key is carried out once and gets the first answer again, for a day or until the edge restarts; another request under it is refused with 422.
          in: header
          name: Idempotency-Key
          schema:
            maxLength: 128
            type: string
        - description: In E.164.
          in: path
          name: number
          required: true
          schema:
            description: In E.164.
            examples:
              - "+12025550143"
            maxLength: 32
            type: string
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/RequestingChange"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/NumberRequest"
          description: OK
        "401":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unauthorized
        "403":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Forbidden
        "409":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Conflict
        "422":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unprocessable Entity
        "429":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Too Many Requests
        "500":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Internal Server Error
        "503":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Service Unavailable
      security:
        - token:
            - operator
      summary: Request a change that set-number refuses with approval_required
      tags:
        - numbers
  /v1/numbers/{number}/request/approve:
    post:
      operationId: approve-number-change
      parameters:
        - description: Names this change and no other. The same request under the same key is carried out once and gets the first answer again, for a day or until the edge restarts; another request under it is refused with 422.
          in: header
          name: Idempotency-Key
          schema:
            maxLength: 128
            type: string
        - description: In E.164.
          in: path
          name: number
          required: true
          schema:
            description: In E.164.
            examples:
              - "+12025550143"
            maxLength: 32
            type: string
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/ApprovingRequest"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/NumberOutcome"
          description: OK
        "401":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unauthorized
        "403":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Forbidden
        "404":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Not Found
        "409":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Conflict
        "412":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Precondition Failed
        "422":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unprocessable Entity
        "429":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Too Many Requests
        "500":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Internal Server Error
        "503":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Service Unavailable
      security:
        - token:
            - approver
      summary: Approve and apply a change that another person has requested
      tags:
        - numbers
  /v1/numbers/{number}/test:
    post:
      description: The call is placed as the trunk of cutover.test_trunk, through a listener of this edge, and rings whoever answers the number.
      operationId: test-number
      parameters:
        - description: Names this change and no other. The same request under the same key is carried out once and gets the first answer again, for a day or until the edge restarts; another request under it is refused with 422.
          in: header
          name: Idempotency-Key
          schema:
            maxLength: 128
            type: string
        - description: In E.164.
          in: path
          name: number
          required: true
          schema:
            description: In E.164.
            examples:
              - "+12025550143"
            maxLength: 32
            type: string
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/TestCallTo"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/TestCall"
          description: OK
        "401":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unauthorized
        "403":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Forbidden
        "409":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Conflict
        "422":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unprocessable Entity
        "429":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Too Many Requests
        "500":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Internal Server Error
      security:
        - token:
            - operator
      summary: Call a number now, and say which side answered and whether it was heard
      tags:
        - numbers
  /v1/offenders:
    get:
      operationId: list-offenders
      parameters:
        - description: "Conditions on the fields of an item, all of which must hold: phase=armed,flipped; phase!=settled; customer_assignment~acme; due<2026-03-04T00:00:00Z. Join alternatives with |."
          explode: true
          in: query
          name: filter
          schema:
            description: "Conditions on the fields of an item, all of which must hold: phase=armed,flipped; phase!=settled; customer_assignment~acme; due<2026-03-04T00:00:00Z. Join alternatives with |."
            items:
              type: string
            maxItems: 16
            type:
              - array
              - "null"
        - description: The value of next in the previous page.
          explode: false
          in: query
          name: after
          schema:
            description: The value of next in the previous page.
            maxLength: 1024
            type: string
        - description: Page size. With limit or after, items are sorted by ID; without a limit, all are returned.
          explode: false
          in: query
          name: limit
          schema:
            description: Page size. With limit or after, items are sorted by ID; without a limit, all are returned.
            format: int64
            minimum: 0
            type: integer
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OffenderList"
          description: OK
        "401":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unauthorized
        "403":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Forbidden
        "422":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unprocessable Entity
        "429":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Too Many Requests
        "500":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Internal Server Error
      security:
        - token:
            - viewer
      summary: The hundred unknown sources that have sent most, and the last that tried to call; all they got is silence
      tags:
        - limits
  /v1/orders:
    get:
      operationId: list-orders
      parameters:
        - description: "Conditions on the fields of an item, all of which must hold: phase=armed,flipped; phase!=settled; customer_assignment~acme; due<2026-03-04T00:00:00Z. Join alternatives with |."
          explode: true
          in: query
          name: filter
          schema:
            description: "Conditions on the fields of an item, all of which must hold: phase=armed,flipped; phase!=settled; customer_assignment~acme; due<2026-03-04T00:00:00Z. Join alternatives with |."
            items:
              type: string
            maxItems: 16
            type:
              - array
              - "null"
        - description: The value of next in the previous page.
          explode: false
          in: query
          name: after
          schema:
            description: The value of next in the previous page.
            maxLength: 1024
            type: string
        - description: Page size. With limit or after, items are sorted by ID; without a limit, all are returned.
          explode: false
          in: query
          name: limit
          schema:
            description: Page size. With limit or after, items are sorted by ID; without a limit, all are returned.
            format: int64
            minimum: 0
            type: integer
        - description: Leave out items that finished before this time. Unlike a filter, this spares the edge reading them.
          explode: false
          in: query
          name: since
          schema:
            description: Leave out items that finished before this time. Unlike a filter, this spares the edge reading them.
            format: date-time
            type: string
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OrderList"
          description: OK
        "401":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unauthorized
        "403":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Forbidden
        "422":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unprocessable Entity
        "429":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Too Many Requests
        "500":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Internal Server Error
      security:
        - token:
            - viewer
      summary: Every port order
      tags:
        - orders
  /v1/orders/import:
    post:
      description: With a confirmed date it has a cutover, which is linted. An order that was taken over before is brought up to date.
      operationId: import-order
      parameters:
        - description: Names this change and no other. The same request under the same key is carried out once and gets the first answer again, for a day or until the edge restarts; another request under it is refused with 422.
          in: header
          name: Idempotency-Key
          schema:
            maxLength: 128
            type: string
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/OrderImport"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Planned"
          description: OK
        "401":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unauthorized
        "403":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Forbidden
        "404":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Not Found
        "409":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Conflict
        "422":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unprocessable Entity
        "429":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Too Many Requests
        "500":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Internal Server Error
        "502":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Bad Gateway
        "503":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Service Unavailable
      security:
        - token:
            - operator
      summary: "Take over a port order from a carrier: numbers, providers, date, and what is to be corrected"
      tags:
        - orders
  /v1/orders/{order}:
    get:
      operationId: get-order
      parameters:
        - in: path
          name: order
          required: true
          schema:
            examples:
              - o-1007
            maxLength: 128
            minLength: 1
            type: string
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Order"
          description: OK
        "401":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unauthorized
        "403":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Forbidden
        "404":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Not Found
        "422":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unprocessable Entity
        "429":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Too Many Requests
        "500":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Internal Server Error
      security:
        - token:
            - viewer
      summary: One port order, whole
      tags:
        - orders
  /v1/orders/{order}/delete:
    post:
      description: Only one that never moved a number. Number records stay as they are, and the journal keeps what was planned.
      operationId: delete-order
      parameters:
        - description: Names this change and no other. The same request under the same key is carried out once and gets the first answer again, for a day or until the edge restarts; another request under it is refused with 422.
          in: header
          name: Idempotency-Key
          schema:
            maxLength: 128
            type: string
        - in: path
          name: order
          required: true
          schema:
            examples:
              - o-1007
            maxLength: 128
            minLength: 1
            type: string
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/Deleting"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Deleted"
          description: OK
        "401":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unauthorized
        "403":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Forbidden
        "404":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Not Found
        "409":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Conflict
        "422":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unprocessable Entity
        "429":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Too Many Requests
        "500":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Internal Server Error
        "503":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Service Unavailable
      security:
        - token:
            - operator
      summary: Delete an order that was planned by mistake, with its cutovers
      tags:
        - orders
  /v1/orders/{order}/details:
    post:
      description: What is left out stays. Times and names of people are the edge's to write.
      operationId: add-order-details
      parameters:
        - description: Names this change and no other. The same request under the same key is carried out once and gets the first answer again, for a day or until the edge restarts; another request under it is refused with 422.
          in: header
          name: Idempotency-Key
          schema:
            maxLength: 128
            type: string
        - in: path
          name: order
          required: true
          schema:
            examples:
              - o-1007
            maxLength: 128
            minLength: 1
            type: string
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/Details"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Order"
          description: OK
        "401":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unauthorized
        "403":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Forbidden
        "404":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Not Found
        "409":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Conflict
        "422":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unprocessable Entity
        "429":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Too Many Requests
        "500":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Internal Server Error
        "503":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Service Unavailable
      security:
        - token:
            - operator
      summary: Add a contact, comments, documents, states of services, or where the order is at its carrier
      tags:
        - orders
  /v1/orders/{order}/events:
    post:
      description: A word that suspends a flip first cancels the cutover that would flip; until every edge has that, the order says so.
      operationId: tell-order
      parameters:
        - description: Names this change and no other. The same request under the same key is carried out once and gets the first answer again, for a day or until the edge restarts; another request under it is refused with 422.
          in: header
          name: Idempotency-Key
          schema:
            maxLength: 128
            type: string
        - in: path
          name: order
          required: true
          schema:
            examples:
              - o-1007
            maxLength: 128
            minLength: 1
            type: string
      requestBody:
        content:
          application/json:
            schema:
              description: One of the events of a port order.
              discriminator:
                mapping:
                  account_checked: "#/components/schemas/EventAccountChecked"
                  activation_seen: "#/components/schemas/EventActivationSeen"
                  advanced: "#/components/schemas/EventAdvanced"
                  cancel_asked: "#/components/schemas/EventCancelAsked"
                  cancel_confirmed: "#/components/schemas/EventCancelConfirmed"
                  cancel_withdrawn: "#/components/schemas/EventCancelWithdrawn"
                  exception_cleared: "#/components/schemas/EventExceptionCleared"
                  exception_raised: "#/components/schemas/EventExceptionRaised"
                  foc_received: "#/components/schemas/EventFOCReceived"
                  loa_signed: "#/components/schemas/EventLOASigned"
                  service_changed: "#/components/schemas/EventServiceChanged"
                  snapback_asked: "#/components/schemas/EventSnapbackAsked"
                propertyName: event
              oneOf:
                - $ref: "#/components/schemas/EventAdvanced"
                - $ref: "#/components/schemas/EventAccountChecked"
                - $ref: "#/components/schemas/EventLOASigned"
                - $ref: "#/components/schemas/EventFOCReceived"
                - $ref: "#/components/schemas/EventExceptionRaised"
                - $ref: "#/components/schemas/EventExceptionCleared"
                - $ref: "#/components/schemas/EventServiceChanged"
                - $ref: "#/components/schemas/EventCancelAsked"
                - $ref: "#/components/schemas/EventCancelWithdrawn"
                - $ref: "#/components/schemas/EventCancelConfirmed"
                - $ref: "#/components/schemas/EventActivationSeen"
                - $ref: "#/components/schemas/EventSnapbackAsked"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Order"
          description: OK
        "401":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unauthorized
        "403":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Forbidden
        "404":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Not Found
        "409":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Conflict
        "422":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unprocessable Entity
        "429":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Too Many Requests
        "500":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Internal Server Error
        "503":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Service Unavailable
      security:
        - token:
            - operator
      summary: "Tell an order what the world says: a commitment, an exception, an activation, a cancellation"
      tags:
        - orders
  /v1/orders/{order}/port-out:
    post:
      description: The order is made when there is none. People are told at once, twice before it is too late, and once after.
      operationId: ask-port-out
      parameters:
        - description: Names this change and no other. The same request under the same key is carried out once and gets the first answer again, for a day or until the edge restarts; another request under it is refused with 422.
          in: header
          name: Idempotency-Key
          schema:
            maxLength: 128
            type: string
        - in: path
          name: order
          required: true
          schema:
            examples:
              - o-1007
            maxLength: 128
            minLength: 1
            type: string
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/PortOutRequest"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Order"
          description: OK
        "401":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unauthorized
        "403":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Forbidden
        "409":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Conflict
        "422":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unprocessable Entity
        "429":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Too Many Requests
        "500":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Internal Server Error
        "503":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Service Unavailable
      security:
        - token:
            - operator
      summary: Write down that another carrier wants numbers, and until when that can be refused
      tags:
        - orders
  /v1/orders/{order}/refuse:
    post:
      operationId: refuse-port-out
      parameters:
        - description: Names this change and no other. The same request under the same key is carried out once and gets the first answer again, for a day or until the edge restarts; another request under it is refused with 422.
          in: header
          name: Idempotency-Key
          schema:
            maxLength: 128
            type: string
        - in: path
          name: order
          required: true
          schema:
            examples:
              - o-1007
            maxLength: 128
            minLength: 1
            type: string
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/RefusingPortOut"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Order"
          description: OK
        "401":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unauthorized
        "403":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Forbidden
        "404":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Not Found
        "409":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Conflict
        "422":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unprocessable Entity
        "429":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Too Many Requests
        "500":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Internal Server Error
        "503":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Service Unavailable
      security:
        - token:
            - operator
      summary: Refuse to let the numbers of an order go
      tags:
        - orders
  /v1/orders/{order}/release:
    post:
      description: Where arming takes two people, the first proposes it and the second agrees; one of them is an approver.
      operationId: release-port-out
      parameters:
        - description: Names this change and no other. The same request under the same key is carried out once and gets the first answer again, for a day or until the edge restarts; another request under it is refused with 422.
          in: header
          name: Idempotency-Key
          schema:
            maxLength: 128
            type: string
        - in: path
          name: order
          required: true
          schema:
            examples:
              - o-1007
            maxLength: 128
            minLength: 1
            type: string
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/ReleasingPortOut"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Order"
          description: OK
        "401":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unauthorized
        "403":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Forbidden
        "404":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Not Found
        "409":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Conflict
        "422":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unprocessable Entity
        "429":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Too Many Requests
        "500":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Internal Server Error
        "503":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Service Unavailable
      security:
        - token:
            - operator
      summary: Let the numbers of an order go
      tags:
        - orders
  /v1/plans:
    post:
      description: What is there already is edited, which voids every approval of it; an armed cutover is moved or cancelled instead.
      operationId: plan
      parameters:
        - description: Names this change and no other. The same request under the same key is carried out once and gets the first answer again, for a day or until the edge restarts; another request under it is refused with 422.
          in: header
          name: Idempotency-Key
          schema:
            maxLength: 128
            type: string
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/PlanFile"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Planned"
          description: OK
        "401":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unauthorized
        "403":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Forbidden
        "409":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Conflict
        "422":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unprocessable Entity
        "429":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Too Many Requests
        "500":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Internal Server Error
        "503":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Service Unavailable
      security:
        - token:
            - operator
      summary: Take over an order, a cutover for it, or both, and lint them
      tags:
        - orders
  /v1/plans/defaults:
    get:
      operationId: get-plan-defaults
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PlanDefaults"
          description: OK
        "401":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unauthorized
        "403":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Forbidden
        "429":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Too Many Requests
        "500":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Internal Server Error
      security:
        - token:
            - viewer
      summary: Get the defaults for order files
      tags:
        - orders
  /v1/portability:
    post:
      description: Says who serves each number, by which process it moves, what blocks it and what the customer has to bring. Some carriers charge for a look-up, so it takes the role operator.
      operationId: check-portability
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/PortabilityCheck"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Portability"
          description: OK
        "401":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unauthorized
        "403":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Forbidden
        "404":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Not Found
        "422":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unprocessable Entity
        "429":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Too Many Requests
        "500":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Internal Server Error
        "502":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Bad Gateway
        "503":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Service Unavailable
      security:
        - token:
            - operator
      summary: Ask the carriers whether numbers can be taken over, before there is an order
      tags:
        - orders
  /v1/reload:
    post:
      operationId: reload
      parameters:
        - description: Names this change and no other. The same request under the same key is carried out once and gets the first answer again, for a day or until the edge restarts; another request under it is refused with 422.
          in: header
          name: Idempotency-Key
          schema:
            maxLength: 128
            type: string
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Reloaded"
          description: OK
        "401":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unauthorized
        "403":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Forbidden
        "409":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Conflict
        "422":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unprocessable Entity
        "429":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Too Many Requests
        "500":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Internal Server Error
      security:
        - token:
            - operator
      summary: Read the configuration again, and put it into force as a whole or not at all
      tags:
        - config
  /v1/restore/chain:
    post:
      operationId: restore-chain
      parameters:
        - description: Names this change and no other. The same request under the same key is carried out once and gets the first answer again, for a day or until the edge restarts; another request under it is refused with 422.
          in: header
          name: Idempotency-Key
          schema:
            maxLength: 128
            type: string
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/RestoreOf"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RestorePlan"
          description: OK
        "401":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unauthorized
        "403":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Forbidden
        "409":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Conflict
        "422":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unprocessable Entity
        "429":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Too Many Requests
        "500":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Internal Server Error
        "503":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Service Unavailable
      security:
        - token:
            - operator
      summary: Restore the chain of revisions, if no edge has it any more
      tags:
        - backup
  /v1/restore/documents:
    post:
      operationId: restore-documents
      parameters:
        - description: Names this change and no other. The same request under the same key is carried out once and gets the first answer again, for a day or until the edge restarts; another request under it is refused with 422.
          in: header
          name: Idempotency-Key
          schema:
            maxLength: 128
            type: string
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/RestoringDocuments"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RestoredDocuments"
          description: OK
        "401":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unauthorized
        "403":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Forbidden
        "409":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Conflict
        "422":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unprocessable Entity
        "429":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Too Many Requests
        "500":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Internal Server Error
        "503":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Service Unavailable
      security:
        - token:
            - operator
      summary: Restore lists of numbers, orders, plans and approvals
      tags:
        - backup
  /v1/restore/history:
    post:
      operationId: restore-history
      parameters:
        - description: Names this change and no other. The same request under the same key is carried out once and gets the first answer again, for a day or until the edge restarts; another request under it is refused with 422.
          in: header
          name: Idempotency-Key
          schema:
            maxLength: 128
            type: string
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/RestoringHistory"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RestoredHistory"
          description: OK
        "401":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unauthorized
        "403":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Forbidden
        "409":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Conflict
        "422":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unprocessable Entity
        "429":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Too Many Requests
        "500":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Internal Server Error
        "503":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Service Unavailable
      security:
        - token:
            - operator
      summary: Restore the history of number records; only entries older than those in Redis are added
      tags:
        - backup
  /v1/restore/numbers:
    post:
      operationId: restore-numbers
      parameters:
        - description: Names this change and no other. The same request under the same key is carried out once and gets the first answer again, for a day or until the edge restarts; another request under it is refused with 422.
          in: header
          name: Idempotency-Key
          schema:
            maxLength: 128
            type: string
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/RestoringNumbers"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RestoredNumbers"
          description: OK
        "401":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unauthorized
        "403":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Forbidden
        "409":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Conflict
        "422":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unprocessable Entity
        "429":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Too Many Requests
        "500":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Internal Server Error
        "503":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Service Unavailable
      security:
        - token:
            - operator
      summary: Write number records of a backup; newer ones stay
      tags:
        - backup
  /v1/restore/plan:
    post:
      operationId: plan-restore
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/RestoreOf"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RestorePlan"
          description: OK
        "401":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unauthorized
        "403":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Forbidden
        "409":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Conflict
        "422":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unprocessable Entity
        "429":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Too Many Requests
        "500":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Internal Server Error
        "503":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Service Unavailable
      security:
        - token:
            - operator
      summary: What a restore would do to the store as it is now
      tags:
        - backup
  /v1/status:
    get:
      operationId: get-status
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Status"
          description: OK
        "401":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unauthorized
        "403":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Forbidden
        "429":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Too Many Requests
        "500":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Internal Server Error
      security:
        - token:
            - viewer
      summary: This edge at a glance
      tags:
        - status
  /v1/switches:
    post:
      description: Continue with the batch action request. Nothing is stored if lint finds an error.
      operationId: plan-switch
      parameters:
        - description: Names this change and no other. The same request under the same key is carried out once and gets the first answer again, for a day or until the edge restarts; another request under it is refused with 422.
          in: header
          name: Idempotency-Key
          schema:
            maxLength: 128
            type: string
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/Switch"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PlannedSwitch"
          description: OK
        "401":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unauthorized
        "403":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Forbidden
        "409":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Conflict
        "422":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unprocessable Entity
        "429":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Too Many Requests
        "500":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Internal Server Error
        "503":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Service Unavailable
      security:
        - token:
            - operator
      summary: Plan a routing change that is not a port
      tags:
        - cutovers
  /v1/trunks:
    get:
      operationId: list-trunks
      parameters:
        - description: "Conditions on the fields of an item, all of which must hold: phase=armed,flipped; phase!=settled; customer_assignment~acme; due<2026-03-04T00:00:00Z. Join alternatives with |."
          explode: true
          in: query
          name: filter
          schema:
            description: "Conditions on the fields of an item, all of which must hold: phase=armed,flipped; phase!=settled; customer_assignment~acme; due<2026-03-04T00:00:00Z. Join alternatives with |."
            items:
              type: string
            maxItems: 16
            type:
              - array
              - "null"
        - description: The value of next in the previous page.
          explode: false
          in: query
          name: after
          schema:
            description: The value of next in the previous page.
            maxLength: 1024
            type: string
        - description: Page size. With limit or after, items are sorted by ID; without a limit, all are returned.
          explode: false
          in: query
          name: limit
          schema:
            description: Page size. With limit or after, items are sorted by ID; without a limit, all are returned.
            format: int64
            minimum: 0
            type: integer
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/TrunkList"
          description: OK
        "401":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unauthorized
        "403":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Forbidden
        "422":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Unprocessable Entity
        "429":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Too Many Requests
        "500":
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
          description: Internal Server Error
      security:
        - token:
            - viewer
      summary: Every trunk and how much of its limits is used
      tags:
        - trunks
