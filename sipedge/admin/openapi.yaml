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
          description: The finding codes of the warnings to accept.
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
          description: The digest of the reviewed proposal. The request fails if the proposal has changed since then.
          maxLength: 64
          minLength: 64
          type: string
        reason:
          description: The reason to record in the journal.
          maxLength: 256
          type: string
      required:
        - digest
      type: object
    Activating:
      additionalProperties: false
      properties:
        at:
          description: "When to request the activation: an RFC 3339 timestamp, or a local time and time zone. Default: now."
          examples:
            - 2026-03-03 10:00 America/Chicago
          maxLength: 100
          type: string
      type: object
    Activation:
      additionalProperties: false
      properties:
        asked:
          description: When the carrier accepted the request.
          format: date-time
          type: string
        at:
          description: The scheduled time for sending the activation request to the carrier.
          format: date-time
          type: string
        carrier:
          type: string
        cutover:
          type: string
        order:
          description: The carrier's ID for the port order.
          type: string
        proven:
          description: When the carrier first reported a number as active. The cutover flips at that time.
          format: date-time
          type: string
        says:
          description: A human-readable summary.
          type: string
        trouble:
          description: Why the numbers have not been activated. While they are not active, routing is unchanged.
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
          description: Why the approval is no longer valid.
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
          description: The digest of the reviewed proposal. The approval applies only to that exact proposal.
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
          description: The reason for accepting the warnings listed in the items.
          maxLength: 256
          type: string
        action:
          description: The action to run. The "request" action lints and rehearses each cutover, then requests approval to arm it. If approval by a second person is not required, that action arms the cutover immediately.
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
          description: The new flip time for the "move" and "reschedule" actions. Rescheduling defaults to the FOC date.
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
          description: The reason to record in the journal.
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
          description: The digest returned by the preview. If this cutover has changed since the preview, the action on it fails.
          maxLength: 64
          minLength: 64
          type: string
        warnings:
          description: The finding codes of the warnings to accept. Used only with the "request" action.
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
          description: The action to run. The "request" action lints and rehearses each cutover, then requests approval to arm it. If approval by a second person is not required, that action arms the cutover immediately.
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
          description: The new flip time for the "move" and "reschedule" actions. Rescheduling defaults to the FOC date.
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
          description: Criteria for selecting cutovers instead of listing their IDs. Cutovers that are not eligible for the action are skipped.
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
          description: The ID of the cutover schedule revision that contains all of the batch's routing changes.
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
          description: The reason for the failure, or a warning.
          type: string
        done:
          description: The last step that succeeded.
          examples:
            - armed
          type: string
        status:
          description: The result. The value "unknown" means that Redis did not confirm the change. In that case, retrieve the cutover to check its state.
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
          description: Whether the source tree had uncommitted changes.
          type: boolean
        go:
          examples:
            - go1.26
          type: string
        modules:
          additionalProperties:
            type: string
          description: The version of each dependency.
          type: object
        revision:
          description: The source control revision.
          type: string
        version:
          description: The module version.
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
          description: Statistics on the in-memory call history, including how many calls were evicted.
        more:
          description: How many matching calls were omitted because of the limit parameter.
          format: int64
          type: integer
        next:
          description: Pass this value as the "after" parameter to get the next page. Omitted on the last page.
          type: string
        total:
          description: The total number of matching items across all pages. Included only in paginated responses.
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
          description: The time of the last call in this one-second interval, according to the Redis clock.
          format: date-time
          type: string
        busy:
          description: "Calls that reached the destination but were not answered: busy, declined, timed out or canceled while ringing."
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
          description: Calls that were delayed while the edge waited for a DNS lookup or determined whether the flip time had passed.
          format: int64
          type: integer
        one_way:
          description: Calls with one-way audio. Detected only when the edge relays the media.
          format: int64
          type: integer
        repeated:
          description: How many of the failed, one-way and short calls were redials (same caller and number within ten minutes).
          format: int64
          type: integer
        rescued:
          description: Calls that were retried on this side (legacy or SpeakOps) after they failed on the other side.
          format: int64
          type: integer
        routing_authority:
          description: Where the calls were routed. The value is "none" if the edge rejected them.
          enum:
            - legacy
            - speakops
            - none
          type: string
        short:
          description: Answered calls that ended within five seconds.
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
          description: The names of the fields that the carrier returned for an order. Values are not included.
          items:
            type: string
          type:
            - array
            - "null"
        private:
          description: Details that may contain order IDs, URLs and text from the carrier. Do not include this field in bug reports.
          type: string
        result:
          enum:
            - ok
            - warning
            - failed
            - skipped
          type: string
        summary:
          description: A summary of the check's result. It contains no customer data, credentials or order IDs.
          type: string
        type:
          description: The carrier API that the account uses.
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
          description: The carrier's order ID.
          type: string
        support_key:
          description: The reference number to give the carrier's porting team.
          type: string
        url:
          description: The order's page in the carrier's portal.
          type: string
      type: object
    CarrierOrder:
      additionalProperties: false
      properties:
        binding:
          $ref: "#/components/schemas/Binding"
          description: The SIP connections to which the carrier will deliver calls. Omitted if the carrier does not report them.
        carrier:
          examples:
            - telnyx
          type: string
        fetched:
          description: When the status was last fetched from the carrier.
          format: date-time
          type: string
        id:
          description: The carrier's order ID.
          type: string
        others:
          description: Other carrier orders that were submitted with this order but have not been imported.
          items:
            type: string
          type:
            - array
            - "null"
        parent:
          description: The parent order or group from which this order was split.
          type: string
        problem:
          description: Why the local order is out of sync with the carrier's order.
          type: string
        status:
          description: The status reported by the carrier.
          examples:
            - foc-date-confirmed
          type: string
        support_key:
          description: The reference number to give the carrier's porting team.
          type: string
        unknown_fields:
          description: Undocumented fields in the carrier's response. They are ignored.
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
          description: "An account name from carriers.accounts. Default: all accounts."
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
          description: Test calls that never reached an edge because the PSTN routed them elsewhere or reported the number as unassigned.
          format: int64
          type: integer
        failed:
          description: Test calls that reached an edge but then failed because the new side did not answer or there was no audio.
          format: int64
          type: integer
        here:
          description: "Successful test calls: they reached an edge, were answered by the new side, and had audio."
          format: int64
          type: integer
        last:
          description: The error from the most recent unsuccessful call.
          type: string
        uncalled:
          description: Why the most recent test call could not be placed.
          type: string
        uncarried:
          description: Test calls that were inconclusive because the carrier rejected them or did not respond.
          format: int64
          type: integer
        unclear:
          description: Test calls for which it is unknown whether they reached an edge.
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
          description: Problems that block recovery of the cutover schedule, and how to fix them.
          items:
            type: string
          type:
            - array
            - "null"
        committed:
          $ref: "#/components/schemas/RevisionRef"
        empty:
          description: True if Redis has no cutover schedule. For a new deployment, run cutoverctl store init --reason "initial setup".
          type: boolean
        generation:
          type: string
        now:
          description: The current time on the Redis clock.
          format: date-time
          type: string
        pending:
          $ref: "#/components/schemas/Pending"
        recovered:
          description: Whether the cutover schedule has been recovered since Redis last restarted or failed over. Changes are blocked until recovery is complete.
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
          description: Edges that have not acknowledged the change.
          items:
            $ref: "#/components/schemas/Missing"
          type:
            - array
            - "null"
        replicas:
          description: How many Redis replicas have the change, such as 1 of 2.
          type: string
        retry:
          description: True if the change was aborted because of a transient problem. Retrying the request may succeed within a minute.
          type: boolean
        revision:
          $ref: "#/components/schemas/RevisionRef"
        says:
          description: A human-readable summary.
          type: string
        state:
          description: "The state of the change. committed: every active edge has saved the change and can apply it without Redis. waiting: the outcome is not known yet. aborted: the previous routing schedule remains in effect."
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
          description: The carrier's comment ID, for a comment imported from the carrier.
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
          description: Where to send messages, such as an email address or phone number.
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
          description: Whether a PIN is on file. The PIN itself is never returned.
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
          description: The customer's port-out PIN, up to 64 bytes. Only a salted hash is stored.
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
          description: The time of the flip, if it has been set.
          format: date-time
          type: string
        at_said:
          description: "The flip time as it was entered: a local time and time zone."
          type: string
        author:
          description: The operator who last edited the plan. A different person must approve the plan.
          type: string
        count:
          description: How many numbers the cutover moves.
          format: int64
          type: integer
        cutover:
          examples:
            - c-7
          type: string
        e911_open:
          description: True if the cutover is armed or has flipped, but the E911 address of its numbers is not confirmed.
          type: boolean
        first_call:
          $ref: "#/components/schemas/FirstCall"
          description: The first call that was answered after the flip. If no call has been answered yet, this is the first call that failed.
        held:
          $ref: "#/components/schemas/Hold"
          description: Present if the cutover is on hold. A cutover on hold stays armed but does not flip until it is resumed.
        mode:
          enum:
            - scheduled
            - manual
            - on_evidence
            - immediate
          type: string
        next:
          description: Suggested next commands, with the most common first.
          items:
            $ref: "#/components/schemas/Next"
          type:
            - array
            - "null"
        order:
          type: string
        pending:
          $ref: "#/components/schemas/Pending"
          description: A schedule change that includes this cutover and is waiting for confirmation from the edges.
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
          description: The plan's version, incremented on every edit.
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
          description: When the current plan last passed a rehearsal.
          format: date-time
          type: string
        requested_by:
          description: The operator who requested approval. If this field is set, approving the cutover also arms it.
          type: string
        revision:
          $ref: "#/components/schemas/RevisionRef"
          description: The current version of the fleet's cutover schedule. Omitted unless the schedule includes this cutover.
        rollback_until:
          description: The planned end of the rollback window. The original side (legacy or SpeakOps) stays available until then.
          format: date-time
          type: string
        routing_authority:
          description: "Where the numbers are currently routed: legacy or speakops."
          type: string
        steps:
          description: The committed routing schedule. Each step has a start time and the side (legacy or SpeakOps) that receives calls from then on.
          items:
            $ref: "#/components/schemas/StepOf"
          type: array
        untested:
          description: The edges that did not place a test call in the last successful rehearsal, and the reason.
          type: string
        watch:
          $ref: "#/components/schemas/Watch"
          description: The health of the side (legacy or SpeakOps) that the numbers moved to, during the monitoring period after the flip.
        window_close:
          format: date-time
          type: string
        window_open:
          format: date-time
          type: string
        zone:
          description: The time zone in which the cutover's times were entered.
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
          description: Why call data from other edges is currently unavailable.
          type: string
        changes:
          description: True if the response contains only changes. Unchanged entries are then omitted from "seconds". The "notable" list is either complete or, if unchanged, empty.
          type: boolean
        cursor:
          description: Pass this value in the next request to receive only changes.
          type: string
        last:
          description: The most recent call routed to each side (legacy and SpeakOps). Exceptions to normal routing, such as failovers, are excluded.
          items:
            $ref: "#/components/schemas/SideCall"
          type:
            - array
            - "null"
        notable:
          description: Recent calls that failed, were delayed, or failed over between legacy and SpeakOps, newest first.
          items:
            $ref: "#/components/schemas/NotableCall"
          type: array
        seconds:
          description: The call counts for each one-second interval, by edge and by side (legacy or SpeakOps). Intervals with no calls are omitted.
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
          description: Pass this value as the "after" parameter to get the next page. Omitted on the last page.
          type: string
        total:
          description: The total number of matching items across all pages. Included only in paginated responses.
          format: int64
          type: integer
      required:
        - cutovers
      type: object
    CutoverNetworks:
      additionalProperties: false
      properties:
        networks:
          description: The originating networks. Those that still route through the losing provider are listed first.
          items:
            $ref: "#/components/schemas/Network"
          type: array
        next:
          description: Pass this value as the "after" parameter to get the next page. Omitted on the last page.
          type: string
        total:
          description: The total number of matching items across all pages. Included only in paginated responses.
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
          description: The edge's identity, repeated as confirmation. An edge that is declared offline while it is still running can misroute calls.
          type: string
        reason:
          maxLength: 256
          minLength: 1
          type: string
        stopped:
          description: When the edge stopped handling calls. Omit if unknown.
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
          description: The ID of the order or cutover, repeated to confirm the deletion.
          type: string
        reason:
          description: The reason to record in the journal.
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
          description: The corresponding order at the carrier.
        comments:
          items:
            $ref: "#/components/schemas/Comment"
          type:
            - array
            - "null"
        contact:
          $ref: "#/components/schemas/Contact"
          description: The customer contact for messages about the order. Messages are sent only if the contact's address field is set.
        documents:
          description: Links to documents. A new link replaces one with the same name.
          items:
            $ref: "#/components/schemas/Link"
          type:
            - array
            - "null"
        part_of:
          description: The original order, if this order was split from another.
          examples:
            - o-1007
          type: string
        services:
          description: The latest state of each related service, such as E911 and CNAM.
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
    EmergencyEdge:
      additionalProperties: false
      properties:
        edge:
          examples:
            - edge-1
          type: string
        problem:
          description: Why the edge could not be reached, or why the emergency routing change would not survive a restart of the edge.
          type: string
        reached:
          type: boolean
      required:
        - edge
        - reached
      type: object
    EmergencyList:
      additionalProperties: false
      properties:
        next:
          description: Pass this value as the "after" parameter to get the next page. Omitted on the last page.
          type: string
        switches:
          items:
            $ref: "#/components/schemas/EmergencySwitch"
          type: array
        total:
          description: The total number of matching items across all pages. Included only in paginated responses.
          format: int64
          type: integer
      required:
        - switches
      type: object
    EmergencyRequest:
      additionalProperties: false
      properties:
        cutovers:
          description: The IDs of armed or flipped cutovers. The request applies to all of their numbers.
          items:
            type: string
          maxItems: 200
          type:
            - array
            - "null"
        for:
          description: How long emergency routing stays in effect. The maximum is 24h or cutover.override_max, whichever is shorter.
          examples:
            - 1h
          type: string
        id:
          description: The request ID. Use the same ID to send one request to several edges. Generated if omitted.
          maxLength: 64
          pattern: ^[A-Za-z0-9_-]*$
          type: string
        numbers:
          description: Phone numbers or ranges in E.164 format, up to 1,000 numbers.
          items:
            type: string
          maxItems: 1000
          type:
            - array
            - "null"
        reason:
          maxLength: 256
          minLength: 1
          type: string
        to:
          enum:
            - legacy
            - speakops
          type: string
      required:
        - to
        - for
        - reason
      type: object
    EmergencyResult:
      additionalProperties: false
      properties:
        edges:
          description: The result for each edge. The edge that handled the request is listed first, followed by its known peers.
          items:
            $ref: "#/components/schemas/EmergencyEdge"
          type: array
        skipped:
          additionalProperties:
            type: string
          description: Numbers that cannot be routed to the requested side (legacy or SpeakOps), each with a reason code. Their routing is unchanged.
          type: object
        switch:
          $ref: "#/components/schemas/EmergencySwitch"
      required:
        - switch
        - edges
      type: object
    EmergencySwitch:
      additionalProperties: false
      properties:
        by:
          type: string
        count:
          description: How many numbers the emergency routing change applies to.
          format: int64
          type: integer
        cutovers:
          items:
            type: string
          type:
            - array
            - "null"
        from:
          format: date-time
          type: string
        id:
          type: string
        numbers:
          description: The affected numbers, limited to the first 1,000.
          items:
            type: string
          type: array
        reason:
          type: string
        to:
          description: Where calls are routed. The value "none" ends any emergency routing that is in effect for these numbers.
          enum:
            - legacy
            - speakops
            - none
          type: string
        until:
          format: date-time
          type: string
      required:
        - id
        - to
        - count
        - numbers
        - from
        - until
        - by
        - reason
      type: object
    EmergencyTargets:
      additionalProperties: false
      properties:
        cutovers:
          description: The IDs of armed or flipped cutovers. The request applies to all of their numbers.
          items:
            type: string
          maxItems: 200
          type:
            - array
            - "null"
        id:
          description: The request ID. Use the same ID to send one request to several edges. Generated if omitted.
          maxLength: 64
          pattern: ^[A-Za-z0-9_-]*$
          type: string
        numbers:
          description: Phone numbers or ranges in E.164 format, up to 1,000 numbers.
          items:
            type: string
          maxItems: 1000
          type:
            - array
            - "null"
        reason:
          maxLength: 256
          minLength: 1
          type: string
      required:
        - reason
      type: object
    Event:
      additionalProperties: false
      properties:
        at:
          description: When this edge observed the event.
          format: date-time
          type: string
        data: {}
        kind:
          description: The event type, in the form resource.action.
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
          description: The details of any mismatch.
          type: string
        event:
          description: The losing provider validated the name, address, account number and PIN against the CSR.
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
          description: Numbers were activated at the gaining provider.
          enum:
            - activation_seen
          type: string
        numbers:
          description: "The activated numbers and ranges. Default: all numbers in the order."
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
          description: The order moved to another porting_state.
          enum:
            - advanced
          type: string
        to:
          description: The new porting_state. For a state that results from an FOC, exception, cancellation or flip, send the corresponding event instead of this one.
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
          description: "Who requested the cancellation. Default: the token's name."
          type: string
        event:
          description: Cancellation of the port was requested.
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
          description: The carriers confirmed the cancellation.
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
          description: The cancellation request was withdrawn.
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
          description: The FOC date, as a local time and time zone.
          examples:
            - 2026-03-03 10:00 America/Chicago
          type: string
        received:
          description: "When the FOC was received. Default: now."
          format: date-time
          type: string
        until:
          description: The end of the FOC window.
          type: string
        version:
          description: "The FOC version. Default: a value derived from the FOC's date and time."
          type: string
      required:
        - due
      type: object
    EventException:
      additionalProperties: false
      properties:
        kind:
          description: "The exception type. rejected: the losing provider rejected the order. jeopardy: the FOC date is at risk. conflict: the port is disputed at the NPAC."
          enum:
            - rejected
            - jeopardy
            - conflict
          type: string
        reason:
          description: The problem and how to correct it.
          type: string
        side:
          description: The provider that raised the exception.
          enum:
            - losing
            - gaining
          type: string
        since:
          description: "When the exception was raised. Default: now."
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
          description: A jeopardy or conflict was resolved. To clear a rejection, resubmit the order.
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
          description: The provider that cleared the exception. For the first six hours, only the losing provider can clear a conflict.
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
          description: An exception is blocking the port. This cancels any armed cutover.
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
          description: A new or revised firm order commitment (FOC) was received. This cancels any cutover that was armed for the previous FOC.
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
          description: The customer signed the letter of authorization (LOA).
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
          description: The status of a checklist item changed. A port cannot settle until the "e911" item is set to "done" or "not_needed".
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
          description: "The LOA version. Default: the time it was signed."
          type: string
      required:
        - signed
      type: object
    EventSnapbackAsked:
      additionalProperties: false
      properties:
        by:
          description: "Who requested the snapback. Default: the token's name."
          type: string
        event:
          description: A snapback was requested. A snapback returns ported numbers to the losing provider.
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
          description: Whether the submission counts as evidence of the port.
          type: boolean
        met:
          description: Whether there is enough evidence to confirm the port. If so, an armed cutover flips as soon as all edges can apply the change.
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
          description: The time of the call, according to this edge's estimate of the Redis clock.
          format: date-time
          type: string
        because:
          type: string
        clock_error_seconds:
          format: double
          type: number
        code:
          description: The SIP response code sent to the trunk, if the call is rejected.
          format: int64
          type: integer
        decision:
          description: The decision in the one-line format used in logs and ladders.
          examples:
            - route speakops via=so1 because=cut
          type: string
        destination:
          description: The number or SIP URI to call instead of the public number, as set in the number record.
          type: string
        edge:
          type: string
        gateways:
          description: The gateways, in the order in which they are tried.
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
          description: The conditions under which the call would be routed differently.
          type: string
        outcome:
          description: The outcome, if the call is rejected.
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
          description: The routing rules that were evaluated, in order.
          items:
            $ref: "#/components/schemas/ExplainStep"
          type: array
        trunk:
          type: string
        turnings:
          description: Future times at which the decision changes automatically.
          items:
            $ref: "#/components/schemas/ExplainTurns"
          type: array
        until:
          description: If the decision is to delay the call, the time at which the edge will try to route it again.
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
          description: The operator who accepted the warning.
          type: string
        count:
          description: How many numbers are affected.
          format: int64
          type: integer
        do:
          type: string
        name:
          description: The stable finding code. Use it to accept a warning.
          examples:
            - btn_in_partial_port
          type: string
        numbers:
          description: The first few affected numbers.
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
          description: Why the call failed. Present only if no call has been answered since the flip.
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
          description: Whether the edge has acknowledged the pending change to the cutover schedule.
          type: boolean
        admin:
          description: The address of the edge's admin API.
          examples:
            - 127.0.0.1:8080
          type: string
        because:
          description: Why the edge is not ready.
          type: string
        calls:
          description: Call results over the last minute, reported separately for legacy and SpeakOps.
          items:
            $ref: "#/components/schemas/SideCalls"
          type:
            - array
            - "null"
        clock_error_seconds:
          format: double
          type: number
        committed:
          description: The revision number of the cutover schedule that the edge is using.
          format: int64
          minimum: 0
          type: integer
        dialogs:
          format: int64
          type: integer
        disk:
          description: The problem with the edge's data directory, if any.
          type: string
        edge:
          description: "The edge's identity: its edge.id plus a random suffix."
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
          description: The recent rate of calls routed to the legacy side.
          format: double
          type: number
        member:
          description: Whether the edge is currently a member of the fleet.
          type: boolean
        "off":
          description: Whether the edge has been declared permanently offline.
          type: boolean
        prepared:
          description: The revision number of a pending schedule change that the edge has saved. Omitted after that change is committed or aborted.
          format: int64
          minimum: 0
          type: integer
        ready:
          type: boolean
        refused_per_second:
          format: double
          type: number
        self:
          description: True for the edge that handled this request.
          type: boolean
        speakops_per_second:
          format: double
          type: number
        standby:
          description: True if the edge stopped cleanly and has not rejoined the fleet since.
          type: boolean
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
          description: Pass this value as the "after" parameter to get the next page. Omitted on the last page.
          type: string
        total:
          description: The total number of matching items across all pages. Included only in paginated responses.
          format: int64
          type: integer
      required:
        - edges
      type: object
    Gateway:
      additionalProperties: false
      properties:
        addresses:
          description: The addresses that the host name currently resolves to.
          items:
            type: string
          type:
            - array
            - "null"
        because:
          description: What determined the gateway's current state, such as "probe" (a health probe) or "calls" (the results of real calls).
          type: string
        detail:
          type: string
        gateway:
          examples:
            - lg1
          type: string
        priority:
          description: Gateways with lower values are tried first.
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
          description: The gateway's share of calls among gateways with the same priority.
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
          description: Pass this value as the "after" parameter to get the next page. Omitted on the last page.
          type: string
        total:
          description: The total number of matching items across all pages. Included only in paginated responses.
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
          description: When the entry was written, according to the Redis clock.
          format: date-time
          type: string
        cutover:
          type: string
        fields:
          description: The entry's fields, in the order in which they are hashed.
          items:
            $ref: "#/components/schemas/JournalField"
          type: array
        hash:
          type: string
        id:
          description: The entry ID, in two parts. The first part increases when Redis restarts or fails over, and the second is a sequence number.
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
          description: The hash of the previous entry.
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
          description: Pass this value as the "after" parameter to get the next page, which may be empty.
          type: string
      required:
        - entries
      type: object
    JournalVerdict:
      additionalProperties: false
      properties:
        breaks:
          description: Places where the journal was altered or entries are missing.
          items:
            type: string
          type: array
        count:
          format: int64
          type: integer
        first:
          type: string
        gaps:
          description: Points at which Redis lost the journal and a new journal was started.
          items:
            type: string
          type:
            - array
            - "null"
        generations:
          format: int64
          type: integer
        head:
          type: string
        head_hash:
          type: string
        lost:
          description: Entries that edges had already read but that Redis then lost in a failover.
          items:
            type: string
          type: array
        whole:
          description: True if the journal is complete from its first entry and every hash is valid.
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
          description: Call attempts since the edge started.
          format: int64
          minimum: 0
          type: integer
        concurrent:
          description: The configured concurrent call limit. Omitted if unlimited.
          format: int64
          type: integer
        cps:
          description: The configured calls-per-second limit. If limits are shared, this is the total for all edges. Omitted if unlimited.
          format: double
          type: number
        over_concurrent:
          description: How many call attempts were rejected by the concurrent call limit.
          format: int64
          minimum: 0
          type: integer
        over_rate:
          description: How many call attempts were rejected by the calls-per-second limit.
          format: int64
          minimum: 0
          type: integer
        share_concurrent:
          description: How many concurrent calls this edge currently allows. 0 means either that there is no limit or that this edge has no share of the limit.
          format: int64
          type: integer
        share_cps:
          description: This edge's current calls-per-second allowance.
          format: double
          type: number
        shared:
          description: Whether this edge is using a share of the fleet-wide limit, leased from Redis.
          type: boolean
        trunk:
          examples:
            - twilio-us
          type: string
        up:
          description: Active calls that count toward the limit on this edge.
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
          description: INVITEs that are waiting for a final response.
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
          description: The maximum number of INVITEs in progress.
          format: int64
          type: integer
        next:
          description: Pass this value as the "after" parameter to get the next page. Omitted on the last page.
          type: string
        shed:
          description: The fraction of new calls (0 to 1) that are rejected because of overload, measured on the most overloaded listener or connection.
          format: double
          type: number
        total:
          description: The total number of matching items across all pages. Included only in paginated responses.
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
          description: The document's name. The link of a document named 'loa' is sent to the customer for signing.
          examples:
            - loa
          type: string
        sha256:
          description: The SHA-256 hash of the document, in hex.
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
          description: "How many findings block the cutover: all errors, plus any warnings that have not been accepted."
          format: int64
          type: integer
        findings:
          items:
            $ref: "#/components/schemas/Finding"
          type: array
        zone:
          description: The cutover's time zone.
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
          description: The minimum severity of messages to log.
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
          description: Lookups made since 00:00 UTC.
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
          description: True if the record should be updated with the value from the lookup.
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
          description: Report how many lookups are needed without performing them.
          type: boolean
        numbers:
          description: E.164 numbers and ranges, such as "+12025550100 - +12025550109". The limit is 100 numbers, or 10,000 in a dry run.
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
          description: "A source name from lookups.sources. Default: the first source that responds."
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
          description: How many of the numbers need a lookup. Toll-free numbers and numbers outside +1 are skipped.
          format: int64
          type: integer
        numbers:
          description: The results, sorted by number.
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
          description: The total number of records that Redis has lost.
          format: int64
          type: integer
        next:
          description: Pass this value as the "after" parameter to get the next page. Omitted on the last page.
          type: string
        numbers:
          description: The lost records, sorted by number. If more than 100,000 records were lost, only an arbitrary subset is listed.
          items:
            $ref: "#/components/schemas/LostRecord"
          type: array
        total:
          description: The total number of matching items across all pages. Included only in paginated responses.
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
          description: True if the number was deleted and Redis lost the deletion.
          type: boolean
        legacy_destination:
          description: "The destination on the legacy side: an E.164 number or SIP URI."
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
          description: "The record's version: a Redis timestamp in microseconds. Send it in If-Match to update the record only if it has not changed."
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
          description: "The destination on the SpeakOps side: an E.164 number or SIP URI."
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
    MessagePreview:
      additionalProperties: false
      properties:
        channels:
          description: "The configured channels that can reach this contact: email, webhook."
          items:
            type: string
          type:
            - array
            - "null"
        current:
          description: Whether the message describes the order's current state. Only the current message can be resent.
          type: boolean
        message:
          enum:
            - sign
            - submitted
            - date
            - refused
            - done
          type: string
        name:
          examples:
            - Ann Lee
          type: string
        subject:
          type: string
        text:
          type: string
        to:
          examples:
            - ann@example.com
          type: string
      required:
        - message
        - current
        - subject
        - text
      type: object
    MessageResend:
      additionalProperties: false
      properties:
        channel:
          description: "The delivery channel. Default: every channel that can reach the contact."
          enum:
            - email
            - webhook
          type: string
        message:
          description: The message to resend. It must be the message for the order's current state.
          enum:
            - sign
            - submitted
            - date
            - refused
            - done
          type: string
      required:
        - message
      type: object
    Missing:
      additionalProperties: false
      properties:
        because:
          description: Why the edge rejected the change.
          type: string
        edge:
          type: string
        heartbeat:
          description: The time of the edge's last heartbeat.
          format: date-time
          type: string
      required:
        - edge
      type: object
    Mistake:
      additionalProperties: false
      properties:
        location:
          description: The location of the error, such as body.level.
          examples:
            - body.level
          type: string
        message:
          description: A description of the error.
          type: string
      required:
        - message
      type: object
    Moving:
      additionalProperties: false
      properties:
        at:
          description: "The new time: an RFC 3339 timestamp, or a local time and time zone."
          examples:
            - 2026-03-03 10:00 America/Chicago
          maxLength: 100
          minLength: 1
          type: string
        digest:
          description: The digest of the reviewed proposal. The request fails if the proposal has changed since then.
          maxLength: 64
          minLength: 64
          type: string
        reason:
          description: The reason to record in the journal.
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
          description: The most recent calls, newest first.
          items:
            $ref: "#/components/schemas/CallByTheWay"
          type: array
        network:
          description: The originating network, identified by the domain in the URL of its STIR/SHAKEN certificate. For an unsigned call, the network is the domain in P-Asserted-Identity or, if that header has an IP address, the range that contains the address. Omitted if unknown. Each edge tracks up to a few hundred networks and groups any further networks under the name "other".
          examples:
            - example.net
          type: string
        trunk:
          type: string
        way:
          description: "How the calls arrived. old_provider: the losing provider still receives calls to the number and passes them on. forwarded: the calls were forwarded from another number. native: the originating network routed the calls directly to you. on_net: the calls may have originated within your own carrier's network."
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
          description: What the command does, or when to use it.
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
          description: Why the edge rejected the call.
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
          description: "The notice type. cutover_canceled: the event canceled an armed cutover. cutover_canceling: the edges have not confirmed the cancellation yet. messages_off: the order has a contact, but messages cannot be sent."
          enum:
            - cutover_canceled
            - cutover_canceling
            - messages_off
          type: string
        next:
          description: Suggested next commands, with the most common first.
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
          description: Preview the change without applying it.
          type: boolean
        fields:
          additionalProperties:
            type: string
          description: The fields to set, by name. An empty value clears a field. A new number requires routing_authority. To change the routing_authority of an existing number, use a cutover.
          examples:
            - legacy_route: old
          type: object
        reason:
          description: The reason to record in the number's history and the journal.
          maxLength: 256
          type: string
      required:
        - fields
      type: object
    NumberHistory:
      additionalProperties: false
      properties:
        entries:
          description: Up to 1,000 journal entries for the number's orders and their cutovers, oldest first.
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
          description: When the lookup source responded.
          format: date-time
          type: string
        carrier:
          description: The carrier that owns the serving network.
          type: string
        fields:
          description: A comparison of the number record's informational fields with the lookup result.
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
          description: The LRN before the port, as recorded for the number's open order.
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
          description: The revision of the number's record, if it has one.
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
          description: Present if the record refers to a route that does not exist or is of the wrong type, such as a SpeakOps route in legacy_route.
          type: string
      required:
        - public_number
        - outcome
      type: object
    NumberPage:
      additionalProperties: false
      properties:
        next:
          description: Pass this value as the "after" parameter to get the next page. Omitted on the last page.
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
          description: "The destination on the legacy side: an E.164 number or SIP URI."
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
          description: "The record's version: a Redis timestamp in microseconds. Send it in If-Match to update the record only if it has not changed."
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
          description: "The destination on the SpeakOps side: an E.164 number or SIP URI."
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
          description: The record's revision when the change was requested, or 0 if the record did not exist. Any later change to the record invalidates the request.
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
          description: Pass this value as the "after" parameter to get the next page. Omitted on the last page.
          type: string
        requests:
          items:
            $ref: "#/components/schemas/NumberRequest"
          type: array
        total:
          description: The total number of matching items across all pages. Included only in paginated responses.
          format: int64
          type: integer
      required:
        - requests
      type: object
    Offender:
      additionalProperties: false
      properties:
        count:
          description: The number of messages and connections received.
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
          description: The built-in profile that matches this source's traffic, or "generic" if no carrier is recognized. Omitted if the source has not attempted a call.
          examples:
            - twilio
          type: string
        scans:
          description: The number of messages and connections from known SIP scanners.
          format: int64
          minimum: 0
          type: integer
        source:
          examples:
            - 198.51.100.7
          type: string
        trunk:
          description: A suggested trunk definition. If this source is one of your carriers, add the definition to the "trunks" section of the configuration.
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
          description: Pass this value as the "after" parameter to get the next page. Omitted on the last page.
          type: string
        offenders:
          items:
            $ref: "#/components/schemas/Offender"
          type: array
        total:
          description: The total number of matching items across all pages. Included only in paginated responses.
          format: int64
          type: integer
      required:
        - offenders
      type: object
    OpenCarrierOrder:
      additionalProperties: false
      properties:
        draft:
          description: True if the order has not been submitted and may be incomplete.
          type: boolean
        from:
          description: The order in CARRIER:ORDER format, for use in an import.
          examples:
            - telnyx:f1486bae-f067-460c-ad43-73a92848f902
          type: string
        order:
          description: The local order ID, if the order has been imported.
          type: string
        status:
          description: The status reported by the carrier.
          type: string
      required:
        - from
        - status
      type: object
    OpenCarrierOrders:
      additionalProperties: false
      properties:
        errors:
          description: One error for each carrier whose orders could not be listed.
          items:
            type: string
          type:
            - array
            - "null"
        next:
          description: Pass this value as the "after" parameter to get the next page. Omitted on the last page.
          type: string
        orders:
          items:
            $ref: "#/components/schemas/OpenCarrierOrder"
          type:
            - array
            - "null"
        total:
          description: The total number of matching items across all pages. Included only in paginated responses.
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
          description: The linked order at the carrier, if any.
        count:
          description: How many numbers the order contains.
          format: int64
          type: integer
        customer_assignment:
          type: string
        cutover:
          description: The ID of the order's active cutover.
          type: string
        details:
          $ref: "#/components/schemas/Details"
          description: Additional details from operators and carriers. Included only when a single order is requested.
        document:
          description: The full order document. Included only when a single order is requested.
        due:
          description: The FOC date and time.
          format: date-time
          type: string
        exceptions:
          description: The order's unresolved exceptions. The order cannot proceed until they are cleared.
          items:
            $ref: "#/components/schemas/OrderException"
          type:
            - array
            - "null"
        foc:
          description: The version of the firm order commitment (FOC).
          type: string
        gaining_provider:
          type: string
        kind:
          description: The order type. An order of type "switch" changes routing without a port and does not appear in order lists.
          enum:
            - port_in
            - port_out
            - switch
          type: string
        loa:
          description: The version of the letter of authorization (LOA).
          type: string
        losing_provider:
          type: string
        messages:
          description: The messages to the customer, both sent and pending.
          items:
            $ref: "#/components/schemas/OrderMessage"
          type:
            - array
            - "null"
        next:
          $ref: "#/components/schemas/Next"
          description: The suggested next step. Omitted for a closed order.
        notices:
          description: Notices about canceled cutovers or customer messages that cannot be sent. Included only when a single order is requested.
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
          description: Orders that were split from this one.
          items:
            type: string
          type:
            - array
            - "null"
        phase:
          description: The phase of the active cutover.
          type: string
        port_out:
          $ref: "#/components/schemas/PortOut"
          description: Another carrier's request to port out these numbers.
        porting_state:
          type: string
        revision:
          description: The order's version, incremented on every edit.
          format: int64
          minimum: 0
          type: integer
        scope:
          enum:
            - full
            - partial
          type: string
        zone:
          description: The time zone in which the order's times were entered.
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
          description: Create any missing number records. The new records route numbers that have not ported yet to the legacy side.
          type: boolean
        bulk:
          description: Marks the request as part of a bulk import. A bulk import accepts an order whose losing provider is unknown, but rejects an order that shares a number with another open order.
          type: boolean
        customer_assignment:
          description: "The customer. Default: the value in the number records, or else the customer reference on the carrier's order."
          maxLength: 256
          type: string
        dry_run:
          description: Preview the import without saving anything.
          type: boolean
        from:
          description: The order to import, as CARRIER:ORDER. CARRIER is an account name from carriers.accounts, and ORDER is the carrier's order ID.
          examples:
            - telnyx:f1486bae-f067-460c-ad43-73a92848f902
          maxLength: 128
          minLength: 3
          type: string
        losing_provider:
          description: "The losing provider. Default: the value in the number records, or else the provider reported by the carrier."
          maxLength: 256
          type: string
        order:
          description: "The ID for the new order, or the ID of an existing order to link to the carrier's order. Default: CARRIER-ORDER."
          examples:
            - o-1007
          maxLength: 64
          type: string
        take_numbers:
          description: Replace the numbers of an existing order with the carrier's current list. This invalidates approvals for the old list.
          type: boolean
      required:
        - from
      type: object
    OrderList:
      additionalProperties: false
      properties:
        next:
          description: Pass this value as the "after" parameter to get the next page. Omitted on the last page.
          type: string
        orders:
          items:
            $ref: "#/components/schemas/Order"
          type: array
        total:
          description: The total number of matching items across all pages. Included only in paginated responses.
          format: int64
          type: integer
      required:
        - orders
      type: object
    OrderMessage:
      additionalProperties: false
      properties:
        by:
          description: The operator who resent the message.
          type: string
        channel:
          description: The delivery channel. A message has one entry per channel.
          enum:
            - email
            - webhook
          type: string
        due:
          description: The port date given in the message.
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
          description: Why delivery has failed so far. Delivery is retried as long as the state is "waiting".
          type: string
        state:
          description: "The delivery state: waiting (queued), taken (delivered), dropped (replaced by a newer message before delivery) or failed (permanently rejected by the mail server)."
          enum:
            - waiting
            - taken
            - dropped
            - failed
          type: string
        taken:
          description: When the message was delivered.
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
          description: The time by which every edge must acknowledge the pending change. Otherwise, the change is aborted.
          format: date-time
          type: string
        differs:
          description: The earliest time at which the pending change affects routing.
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
          description: When this version of the cutover schedule was committed.
          format: date-time
          type: string
        waiting:
          description: Edges that have not acknowledged the pending change.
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
          description: The default_country setting, if it is the same on all trunks.
          examples:
            - US
          type: string
      type: object
    PlanFile:
      additionalProperties: false
      properties:
        add_cutover:
          description: If the document has no cutover and the order has an FOC date, plan a cutover for the FOC date and time.
          type: boolean
        create_records:
          description: Create a record for each number in the order that does not have one. New records are routed to the legacy side.
          type: boolean
        dry_run:
          description: Parse and lint the document without saving anything.
          type: boolean
        text:
          description: A YAML or JSON document with an order, a cutover, or both. The document's "zone" key sets the time zone for local times.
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
          description: How many number records were created.
          format: int64
          type: integer
        order:
          $ref: "#/components/schemas/Order"
        result:
          description: The result. The value "reopened" means that a canceled or settled cutover was planned again with no other changes.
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
          description: How many numbers were skipped because they are already routed to the requested side (legacy or SpeakOps).
          format: int64
          type: integer
      required:
        - cutover
      type: object
    PortOut:
      additionalProperties: false
      properties:
        at:
          description: When the operator responded to the request or proposed releasing the numbers.
          format: date-time
          type: string
        by:
          description: The operator who responded to the request or proposed releasing the numbers.
          type: string
        carrier:
          description: The carrier that currently serves the numbers and received the port-out request.
          examples:
            - telnyx
          type: string
        failed:
          description: Why the carrier did not accept your last response to the port-out request.
          type: string
        reason:
          description: The reason for the rejection.
          type: string
        reasons:
          description: Valid reasons for rejecting the port-out. Included only when a single order is requested and the port-out has not been rejected.
          items:
            type: string
          type:
            - array
            - "null"
        received:
          format: date-time
          type: string
        request:
          description: The carrier's ID for the request.
          type: string
        review:
          $ref: "#/components/schemas/PortOutReview"
          description: Shows whether the request's details match the customer record. Included only for requests reported by a carrier.
        says:
          description: A human-readable status and next step.
          type: string
        state:
          description: "The state of the request. open: awaiting a response. proposed: a release is awaiting a second person's approval. lapsed: the deadline passed with no response. telling: the response has not reached the carrier yet. refused: the port-out was rejected. released: the port-out was authorized."
          enum:
            - open
            - proposed
            - lapsed
            - telling
            - refused
            - released
          type: string
        support_key:
          description: The reference number to give the carrier's support team.
          examples:
            - PO_764725
          type: string
        until:
          description: The response deadline. If there is no response by then, the carrier releases the numbers.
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
          description: Whether the submitted value matches the customer record. Applies only to the name, ZIP code, account number and PIN. The value "not_checked" means that the PIN on file changed after the request arrived.
          enum:
            - match
            - mismatch
            - not_sent
            - not_on_file
            - not_checked
          type: string
        sent:
          description: The value that the gaining carrier submitted. Always omitted for the PIN.
          type: string
      required:
        - field
      type: object
    PortOutRequest:
      additionalProperties: false
      properties:
        carrier:
          description: The carrier that currently serves the numbers and received the port-out request.
          examples:
            - telnyx
          maxLength: 128
          minLength: 1
          type: string
        gaining_provider:
          description: The provider that is requesting the numbers.
          maxLength: 256
          type: string
        numbers:
          description: E.164 numbers and ranges, such as "+12025550100 - +12025550199". Required if the order does not exist yet.
          items:
            type: string
          maxItems: 100000
          type:
            - array
            - "null"
        received:
          description: "When the request was received. Default: now."
          format: date-time
          type: string
        request:
          description: The carrier's ID for the request.
          maxLength: 128
          type: string
        support_key:
          maxLength: 128
          type: string
        until:
          description: "The response deadline: an RFC 3339 timestamp, or a local time and time zone. Optional if the carrier publishes a standard deadline."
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
          description: The customer that owns the numbers. Omitted unless one customer owns them all. If omitted, the request is not compared with a record.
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
          description: One result for each number and carrier, sorted by number.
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
          description: "An account name from carriers.accounts. Default: all accounts that support portability checks."
          maxLength: 128
          type: string
        numbers:
          description: E.164 numbers and ranges, such as "+12025550100 - +12025550109". The limit is 100 numbers.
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
          description: Known issues that block the port.
          items:
            type: string
          type:
            - array
            - "null"
        brings:
          description: Documents and information that the customer must provide.
          items:
            type: string
          type:
            - array
            - "null"
        carrier:
          description: The prospective gaining carrier.
          examples:
            - telnyx
          type: string
        days:
          description: The minimum number of days that the losing provider needs.
          format: int64
          type: integer
        number_type:
          enum:
            - local
            - mobile
            - toll_free
          type: string
        on_demand:
          description: Whether the carrier supports on-demand activation.
          type: boolean
        portable:
          enum:
            - "yes"
            - "no"
            - unknown
          type: string
        process:
          description: The porting process that applies to the number.
          type: string
        public_number:
          examples:
            - "+12025550100"
          type: string
        served_by:
          description: The current provider, as reported by the carrier or else taken from the number record.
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
          description: The previous approver. Present only if the proposal has changed since it was approved.
          type: string
        arms:
          description: Whether the action also arms the cutover.
          type: boolean
        changed_since:
          description: What has changed since the last approval.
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
          description: Important details to show with a summary, such as an automatic rollback or accepted warnings.
          items:
            type: string
          type:
            - array
            - "null"
        digest:
          description: A hash that identifies this exact proposal, including its numbers, documents, routing schedule and revisions. An approval is valid only for this digest.
          type: string
        earliest:
          description: "How soon the change takes effect, as text. For example: 3s after it is accepted."
          type: string
        from:
          description: "Where the numbers are currently routed: legacy or speakops."
          type: string
        hinders:
          description: Problems that currently block the action, and how to fix them.
          items:
            type: string
          type: array
        numbers:
          description: The first few affected numbers.
          items:
            type: string
          type: array
        says:
          description: A human-readable description of the changes.
          items:
            type: string
          type: array
        steps:
          description: The routing schedule after the change. Empty if the exact time will not be known until the change is accepted.
          items:
            $ref: "#/components/schemas/StepOf"
          type: array
        to:
          description: "Where the numbers will be routed: legacy or speakops."
          type: string
        warnings:
          description: The lint warnings that you must accept before you can request approval.
          items:
            $ref: "#/components/schemas/Finding"
          type:
            - array
            - "null"
        zone:
          description: The cutover's time zone.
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
          description: A stable, machine-readable error code.
          examples:
            - wrong_role
          type: string
        detail:
          description: What went wrong and how to fix it.
          type: string
        errors:
          description: The individual errors.
          items:
            $ref: "#/components/schemas/Mistake"
          type:
            - array
            - "null"
        status:
          description: The HTTP status code.
          examples:
            - 403
          format: int64
          type: integer
        title:
          description: The HTTP status text.
          examples:
            - Forbidden
          type: string
        type:
          description: A URI that identifies the error type. It ends with the value of the "because" field.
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
          description: The previous approver. Present only if the proposal has changed since it was approved.
          type: string
        changed_since:
          description: What has changed since the last approval.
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
          description: A hash that identifies this exact proposal, including its numbers, documents, routing schedule and revisions. An approval is valid only for this digest.
          type: string
        earliest:
          description: "How soon the change takes effect, as text. For example: 3s after it is accepted."
          type: string
        from:
          description: "Where the numbers are currently routed: legacy or speakops."
          type: string
        hinders:
          description: Problems that currently block the action, and how to fix them.
          items:
            type: string
          type: array
        numbers:
          description: The first few affected numbers.
          items:
            type: string
          type: array
        says:
          description: A human-readable description of the changes.
          items:
            type: string
          type: array
        steps:
          description: The routing schedule after the change. Empty if the exact time will not be known until the change is accepted.
          items:
            $ref: "#/components/schemas/StepOf"
          type: array
        to:
          description: "Where the numbers will be routed: legacy or speakops."
          type: string
        zone:
          description: The cutover's time zone.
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
          description: "The time of the call. Default: now."
          format: date-time
          type: string
        caller:
          description: The caller ID, used for loop detection.
          maxLength: 64
          type: string
        forced:
          description: Simulate a test call that is forced to legacy or SpeakOps. Real calls can be forced only on trunks with trust.test_override.
          enum:
            - legacy
            - speakops
            - ""
          type: string
        number:
          description: The called number, in E.164 format or as dialed on the trunk.
          examples:
            - "+12025550143"
          maxLength: 64
          minLength: 1
          type: string
        psap:
          description: Simulate a PSAP callback from a trunk with trust.psap_callback.
          type: boolean
        trunk:
          description: The inbound trunk. If omitted, the routing decision is the same, but SIP response codes come from the generic trunk profile.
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
          description: Problems that do not prevent the edge from handling calls.
          items:
            $ref: "#/components/schemas/Reason"
          type:
            - array
            - "null"
        ready:
          type: boolean
        reasons:
          description: Why the edge is not ready for calls.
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
          description: How many deletions were skipped because the record does not exist.
          format: int64
          type: integer
        created:
          format: int64
          type: integer
        deleted:
          format: int64
          type: integer
        more:
          description: True if more lost records remain. Repeat the request to write them.
          type: boolean
        overruled:
          description: How many records were skipped because Redis has a newer version.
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
          description: A human-readable explanation. Details that might include host names are shown only to users with at least the viewer role.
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
          description: The type of change. The value "unrecorded" means that an earlier version of sipedge made the change, or that its history entry has expired.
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
          description: The file or cutover that the change came from.
          type: string
        text:
          description: A one-line summary.
          type: string
        via:
          description: "How the change was made: api, console, cli, import, reconcile, reapply, restore, order or settling."
          type: string
        who:
          description: "Who made the change: a token name, or user@host if the sipedge numbers command was used."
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
          description: The changes, oldest first.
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
          description: A rejection reason that the carrier accepts. The valid reasons are listed in the order's port_out.reasons field.
          examples:
            - pin_wrong
          maxLength: 64
          minLength: 1
          type: string
        text:
          description: An additional explanation for the carrier.
          maxLength: 500
          type: string
        told:
          description: Set to true if you have already given the carrier your response outside of sipedge. Required if the carrier's API is not configured.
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
          description: The digest of the proposal that was rehearsed.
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
          description: The edges that did not place a test call, and the reason. A rehearsal can pass without test calls.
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
          description: The results of the test calls.
          items:
            type: string
          type:
            - array
            - "null"
        edge:
          type: string
        probes:
          description: Gateways that did not respond to a probe.
          items:
            type: string
          type:
            - array
            - "null"
        right:
          description: "How many routing decisions matched the plan. Each number is checked three times: one second before the flip, at the flip, and one second after."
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
          description: A note to record in the journal.
          maxLength: 500
          type: string
        told:
          description: Set to true if you have already given the carrier your response outside of sipedge. Required if the carrier's API is not configured.
          type: boolean
      type: object
    Reloaded:
      additionalProperties: false
      properties:
        reloaded:
          type: boolean
        wait_for_restart:
          description: Configuration keys that have changed but require a restart to take effect.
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
          description: The fields to set, in the same format as in the set-number operation.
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
          description: When the backup was created.
          format: date-time
          type: string
        committed:
          description: The fleet's cutover schedule at the time of the backup.
        generation:
          description: The value, at the time of the backup, of a counter that increases whenever Redis restarts or fails over.
          format: int64
          minimum: 0
          type: integer
        journal:
          description: The ID and hash of the last journal entry in the backup.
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
          description: "How the restore affects the fleet's cutover schedule. restored: the schedule was lost and is loaded from the backup. replaced: the backup overwrites a newer, empty schedule. kept: the edges already have the same schedule or a later version. resumed: an interrupted restore of this backup continues."
          enum:
            - restored
            - replaced
            - kept
            - resumed
          type: string
        says:
          description: A human-readable summary.
          type: string
      required:
        - chain
        - says
      type: object
    RestoredDocuments:
      additionalProperties: false
      properties:
        kept:
          description: How many documents were skipped because their IDs already exist in Redis.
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
    RestoredJournal:
      additionalProperties: false
      properties:
        needed:
          description: Whether the journal needs to be restored. If false, Redis still has the journal and no more pages should be sent.
          type: boolean
      required:
        - needed
      type: object
    RestoredNumbers:
      additionalProperties: false
      properties:
        differ:
          description: The number records that were skipped and whose current routing_authority differs from the value in the backup.
          items:
            $ref: "#/components/schemas/DifferentSide"
          type: array
        kept:
          description: How many number records were skipped because Redis or this edge has a newer version.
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
        revision:
          description: The document's revision in the backup. If omitted, the document is treated as newly edited.
          format: int64
          minimum: 0
          type: integer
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
          description: True for the final request of a restore.
          type: boolean
        lists:
          description: The number lists of active cutovers, with one number per line.
          items:
            contentEncoding: base64
            type: string
          type:
            - array
            - "null"
        revision:
          description: The revision ID of the cutover schedule in the backup.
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
    RestoringJournal:
      additionalProperties: false
      properties:
        entries:
          description: Journal entries exactly as stored in the backup, oldest first.
          items: {}
          type:
            - array
            - "null"
        first:
          description: True for the first page.
          type: boolean
        head:
          description: The ID and hash of the backup's last entry, separated by a space.
          maxLength: 128
          type: string
        last:
          description: True for the last page. Restored entries become visible only after this page is received.
          type: boolean
      required:
        - entries
        - head
      type: object
    RestoringNumbers:
      additionalProperties: false
      properties:
        rows:
          description: Number records in JSON Lines format, as written by the command sipedge numbers export --revisions.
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
          description: When this version of the cutover schedule was committed.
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
          description: Select all items.
          type: boolean
        customer:
          maxLength: 256
          type: string
        due:
          description: "Select items that are due on this date: \"today\", \"tomorrow\" or YYYY-MM-DD. Each item's own time zone is used."
          examples:
            - "2026-03-03"
          maxLength: 10
          type: string
        losing:
          description: Select items with this losing provider.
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
          description: The service's state. With 'waived', the operator accepts responsibility and must give a reason in the detail field.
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
          description: "Calls that reached the destination but were not answered: busy, declined, timed out or canceled while ringing."
          format: int64
          type: integer
        dark:
          description: Why calls to this side (legacy or SpeakOps) are failing. Omitted while calls succeed.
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
          description: "When the evidence was observed. Default: now."
          format: date-time
          type: string
        call:
          description: A reference for looking up the call.
          maxLength: 256
          type: string
        forwarded:
          description: Whether the call was forwarded.
          type: boolean
        kind:
          enum:
            - provider_webhook
            - routing_number
            - native_ingress
          type: string
        lrn:
          description: The call's routing number (rn) in E.164 format. Omit it if the LNP dip showed that the number is not ported.
          maxLength: 32
          type: string
        on_net:
          description: Whether the call stayed within the gaining provider's network.
          type: boolean
        originator:
          description: The network that originated the call. Required unless the "kind" field is "provider_webhook".
          maxLength: 256
          type: string
        public_number:
          examples:
            - "+12025550143"
          maxLength: 32
          minLength: 1
          type: string
        source:
          description: The provider that reported the evidence.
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
          description: Set to true to confirm that this is a new deployment with no earlier cutover schedule to restore.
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
          description: Call results over the last minute, reported separately for legacy and SpeakOps.
          items:
            $ref: "#/components/schemas/SideCalls"
          type:
            - array
            - "null"
        clock_error_seconds:
          description: "The clock uncertainty: the most that this edge's estimate of the Redis clock can be ahead or behind."
          format: double
          type: number
        config:
          description: The digest or path of the active configuration.
          type: string
        config_loaded:
          description: When the configuration was loaded.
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
          description: INVITEs that are delayed while the edge waits for a DNS lookup or determines whether the flip time has passed.
          format: int64
          type: integer
        in_flight:
          description: INVITEs that are waiting for a final response.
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
          description: The number of unexpired overrides.
          format: int64
          type: integer
        overrides:
          description: The 20 overrides that expire soonest.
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
          description: Why the edge currently cannot write call records (CDRs).
          type: string
        records_lost:
          format: int64
          minimum: 0
          type: integer
        started:
          format: date-time
          type: string
        table_age_seconds:
          description: The time since the number table was last synced with Redis. A value of one year means that the table has never been synced.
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
    StatusLink:
      additionalProperties: false
      properties:
        at:
          description: When the link was created or revoked.
          format: date-time
          type: string
        by:
          description: The operator who created or revoked the link. Omitted if the link was created automatically.
          type: string
        state:
          description: "The link state: \"off\" if customers.status_page.url is not set, or \"none\" until the first message creates the link."
          enum:
            - "off"
            - none
            - active
            - revoked
          type: string
        url:
          description: The status page URL, if the link is active. Anyone with the URL can view the page.
          type: string
      required:
        - state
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
          description: "When to change the routing. Default: as soon as the cutover is armed."
          examples:
            - 22:00 America/Chicago
          maxLength: 100
          type: string
        customer:
          description: Include all of this customer's numbers.
          maxLength: 256
          type: string
        numbers:
          description: Phone numbers and number ranges.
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
          description: The call's ID. Use it to get the SIP ladder.
          type: string
        code:
          description: The final SIP response code. Omitted if there was no final response.
          format: int64
          type: integer
        gateway:
          type: string
        heard:
          description: Whether audio other than silence was received from the far end.
          type: boolean
        problems:
          description: Problems detected during the call.
          items:
            type: string
          type: array
        public_number:
          type: string
        routing_authority:
          description: The side (legacy or SpeakOps) that received the call. Omitted unless the test trunk has trust.diagnostics enabled.
          type: string
        setup_ms:
          description: The time from the INVITE to the final response, in milliseconds.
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
          description: "Force the call to legacy or SpeakOps. Default: normal routing."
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
          description: The concurrent call limit. Omitted if unlimited.
          format: int64
          type: integer
        cps:
          description: The calls-per-second limit. Omitted if unlimited.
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
          description: Active calls that count toward the limit.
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
          description: Pass this value as the "after" parameter to get the next page. Omitted on the last page.
          type: string
        total:
          description: The total number of matching items across all pages. Included only in paginated responses.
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
          description: The operator who created the link.
          type: string
        cutover:
          type: string
        id:
          examples:
            - K7QX2M
          type: string
        secret:
          description: The secret part of the link's URL, returned only when the link is created. Open /console/look/SECRET on any edge.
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
          description: Pass this value as the "after" parameter to get the next page. Omitted on the last page.
          type: string
        total:
          description: The total number of matching items across all pages. Included only in paginated responses.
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
          description: Statistics for customer calls since the flip, on the side that the numbers moved to.
        because:
          description: Why the automatic rollback did not happen.
          type: string
        before:
          $ref: "#/components/schemas/WatchedCalls"
          description: Baseline statistics for customer calls before the flip, taken from the same weekday and hours in the previous four weeks. If those periods had fewer than 20 calls, the two hours before the flip are also included.
        finding:
          description: "The monitoring result. worse: customer calls fail more often than before the flip. one_edge: test calls fail on some edges. broken: test calls fail on most edges. not_everywhere: test calls placed through a carrier do not reach the edges."
          enum:
            - too_few_calls
            - works
            - worse
            - one_edge
            - broken
            - not_everywhere
          type: string
        judged:
          description: When the statistics were collected.
          format: date-time
          type: string
        over:
          description: True if monitoring has ended, so the result may be out of date.
          type: boolean
        rollback:
          description: "The state of the automatic rollback: \"allowed\" (not started), \"acts\" (running), \"acted\" (done) or \"failed\". Omitted unless the plan sets rollback.auto."
          enum:
            - allowed
            - acts
            - acted
            - failed
          type: string
        says:
          type: string
        since:
          description: When this monitoring result was first reported.
          format: date-time
          type: string
        tests:
          items:
            $ref: "#/components/schemas/WatchTests"
          type:
            - array
            - "null"
        unsure:
          description: True if some recent calls failed, but too few to be conclusive. In that case, the "finding" field is never "works".
          type: boolean
        until:
          description: When monitoring ends.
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
          description: Test calls placed through a carrier. Omitted if no test carrier is configured or the plan does not request them.
        calls:
          format: int64
          type: integer
        edge:
          type: string
        failed:
          format: int64
          type: integer
        last:
          description: The error from the most recent failed test call.
          type: string
        uncalled:
          description: Why this edge is not placing test calls.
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
          description: Calls that reached the destination but were not answered.
          format: int64
          type: integer
        failed:
          format: int64
          type: integer
        one_way:
          description: Answered calls with one-way audio.
          format: int64
          type: integer
        short:
          description: Answered calls that ended within a few seconds.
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
      description: A token created with `sipedge token` and listed in admin.tokens. A viewer has read-only access, an operator can also make changes, and an approver can also approve changes. If no tokens are configured, read-only requests from localhost do not need a token.
      scheme: bearer
      type: http
info:
  description: "Monitor and manage an edge, its numbers, port orders and cutovers. Errors are returned as application/problem+json (RFC 9457): the \"because\" field is a stable error code, and the \"detail\" field explains how to fix the error."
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
      summary: Check whether the process is alive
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
      summary: Check whether the edge is ready for calls; returns 503 with reasons if it is not
      tags:
        - health
  /v1/backup:
    get:
      description: The file contains number records, orders, plans, approvals, the cutover schedule and the journal. Restore it with cutoverctl restore.
      operationId: get-backup
      responses:
        "200":
          content:
            application/gzip:
              schema:
                contentMediaType: application/octet-stream
                format: binary
                type: string
          description: The backup file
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
      summary: Download a backup of the fleet's shared data
      tags:
        - backup
  /v1/batches:
    post:
      description: Each cutover is checked separately and has its own result. The routing changes of all cutovers that pass are then applied in one atomic step. Approving requires the approver role.
      operationId: run-batch
      parameters:
        - description: A unique key that makes the request safe to retry. If a request is repeated with the same key, the edge returns the original response instead of running the request again. Keys expire after 24 hours or when the edge restarts. Reusing a key for a different request returns 422.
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
      summary: Run an action on multiple cutovers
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
      summary: Preview an action on multiple cutovers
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
      summary: Get build information
      tags:
        - debug
  /v1/calls:
    get:
      operationId: list-calls
      parameters:
        - description: "The public number or caller ID: a full number starting with +, or its last digits."
          explode: false
          in: query
          name: number
          schema:
            description: "The public number or caller ID: a full number starting with +, or its last digits."
            maxLength: 32
            type: string
        - explode: false
          in: query
          name: trunk
          schema:
            maxLength: 128
            type: string
        - description: The gateway that answered the call, or the last gateway that was tried.
          explode: false
          in: query
          name: gateway
          schema:
            description: The gateway that answered the call, or the last gateway that was tried.
            maxLength: 128
            type: string
        - explode: false
          in: query
          name: route
          schema:
            maxLength: 128
            type: string
        - description: Where the calls were routed. Use "none" to select calls that the edge rejected.
          explode: false
          in: query
          name: routing_authority
          schema:
            description: Where the calls were routed. Use "none" to select calls that the edge rejected.
            enum:
              - legacy
              - speakops
              - none
            type: string
        - description: A final response code, such as 486, or a class, such as 4xx.
          explode: false
          in: query
          name: code
          schema:
            description: A final response code, such as 486, or a class, such as 4xx.
            pattern: ^([1-6][0-9][0-9]|[1-6]xx|)$
            type: string
        - description: The reason code of the routing decision.
          explode: false
          in: query
          name: because
          schema:
            description: The reason code of the routing decision.
            maxLength: 64
            type: string
        - description: The call outcome.
          explode: false
          in: query
          name: outcome
          schema:
            description: The call outcome.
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
        - description: Return only failed and rejected calls.
          explode: false
          in: query
          name: failed
          schema:
            description: Return only failed and rejected calls.
            type: boolean
        - description: Return only calls from test trunks.
          explode: false
          in: query
          name: test
          schema:
            description: Return only calls from test trunks.
            type: boolean
        - description: Return only calls that started at or after this time.
          explode: false
          in: query
          name: since
          schema:
            description: Return only calls that started at or after this time.
            format: date-time
            type: string
        - description: Return only calls that started before this time.
          explode: false
          in: query
          name: until
          schema:
            description: Return only calls that started before this time.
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
        - description: "Conditions on item fields, all of which must match. Examples: phase=armed,flipped; phase!=settled; customer_assignment~acme; due<2026-03-04T00:00:00Z. Separate alternatives with |."
          explode: true
          in: query
          name: filter
          schema:
            description: "Conditions on item fields, all of which must match. Examples: phase=armed,flipped; phase!=settled; customer_assignment~acme; due<2026-03-04T00:00:00Z. Separate alternatives with |."
            items:
              type: string
            maxItems: 16
            type:
              - array
              - "null"
        - description: The pagination cursor. Use the value of the "next" field in the previous response.
          explode: false
          in: query
          name: after
          schema:
            description: The pagination cursor. Use the value of the "next" field in the previous response.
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
      summary: List recent calls, newest first
      tags:
        - calls
  /v1/calls/live:
    get:
      description: For each final response, the stream sends an event named "call" that contains a Call object. An event named "gap" reports how many calls were skipped because the client could not keep up.
      operationId: follow-calls
      parameters:
        - description: "The public number or caller ID: a full number starting with +, or its last digits."
          explode: false
          in: query
          name: number
          schema:
            description: "The public number or caller ID: a full number starting with +, or its last digits."
            maxLength: 32
            type: string
        - explode: false
          in: query
          name: trunk
          schema:
            maxLength: 128
            type: string
        - description: The gateway that answered the call, or the last gateway that was tried.
          explode: false
          in: query
          name: gateway
          schema:
            description: The gateway that answered the call, or the last gateway that was tried.
            maxLength: 128
            type: string
        - explode: false
          in: query
          name: route
          schema:
            maxLength: 128
            type: string
        - description: Where the calls were routed. Use "none" to select calls that the edge rejected.
          explode: false
          in: query
          name: routing_authority
          schema:
            description: Where the calls were routed. Use "none" to select calls that the edge rejected.
            enum:
              - legacy
              - speakops
              - none
            type: string
        - description: A final response code, such as 486, or a class, such as 4xx.
          explode: false
          in: query
          name: code
          schema:
            description: A final response code, such as 486, or a class, such as 4xx.
            pattern: ^([1-6][0-9][0-9]|[1-6]xx|)$
            type: string
        - description: The reason code of the routing decision.
          explode: false
          in: query
          name: because
          schema:
            description: The reason code of the routing decision.
            maxLength: 64
            type: string
        - description: The call outcome.
          explode: false
          in: query
          name: outcome
          schema:
            description: The call outcome.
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
        - description: Return only failed and rejected calls.
          explode: false
          in: query
          name: failed
          schema:
            description: Return only failed and rejected calls.
            type: boolean
        - description: Return only calls from test trunks.
          explode: false
          in: query
          name: test
          schema:
            description: Return only calls from test trunks.
            type: boolean
        - description: Return only calls that started at or after this time.
          explode: false
          in: query
          name: since
          schema:
            description: Return only calls that started at or after this time.
            format: date-time
            type: string
        - description: Return only calls that started before this time.
          explode: false
          in: query
          name: until
          schema:
            description: Return only calls that started before this time.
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
          description: An event stream that stays open until the client disconnects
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
      summary: Stream call results as server-sent events
      tags:
        - calls
  /v1/calls/{call}/ladder:
    get:
      operationId: get-ladder
      parameters:
        - description: The call's ID on this edge, or a unique prefix of it.
          in: path
          name: call
          required: true
          schema:
            description: The call's ID on this edge, or a unique prefix of it.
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
      summary: Get a call's SIP ladder and routing decisions
      tags:
        - calls
  /v1/calls/{call}/messages:
    get:
      operationId: get-messages
      parameters:
        - description: The call's ID on this edge, or a unique prefix of it.
          in: path
          name: call
          required: true
          schema:
            description: The call's ID on this edge, or a unique prefix of it.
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
      summary: Get a call's SIP ladder with full messages; credentials and media keys are redacted
      tags:
        - calls
  /v1/calls/{call}/pcap:
    get:
      operationId: get-pcap
      parameters:
        - description: The call's ID on this edge, or a unique prefix of it.
          in: path
          name: call
          required: true
          schema:
            description: The call's ID on this edge, or a unique prefix of it.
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
          description: The pcapng file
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
      summary: Download a call's SIP messages as a pcapng file for Wireshark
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
      summary: Check each carrier account's credentials and webhook setup, and whether its orders can be parsed (read-only)
      tags:
        - orders
  /v1/carriers/orders:
    post:
      operationId: list-carrier-orders
      parameters:
        - description: "Conditions on item fields, all of which must match. Examples: phase=armed,flipped; phase!=settled; customer_assignment~acme; due<2026-03-04T00:00:00Z. Separate alternatives with |."
          explode: true
          in: query
          name: filter
          schema:
            description: "Conditions on item fields, all of which must match. Examples: phase=armed,flipped; phase!=settled; customer_assignment~acme; due<2026-03-04T00:00:00Z. Separate alternatives with |."
            items:
              type: string
            maxItems: 16
            type:
              - array
              - "null"
        - description: The pagination cursor. Use the value of the "next" field in the previous response.
          explode: false
          in: query
          name: after
          schema:
            description: The pagination cursor. Use the value of the "next" field in the previous response.
            maxLength: 1024
            type: string
        - description: "The page size. Default: all items. If the \"limit\" or \"after\" parameter is set, items are sorted by ID."
          explode: false
          in: query
          name: limit
          schema:
            description: "The page size. Default: all items. If the \"limit\" or \"after\" parameter is set, items are sorted by ID."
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
      summary: List open port orders in carrier accounts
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
      summary: Get the status of the fleet's cutover schedule in Redis
      tags:
        - fleet
  /v1/chain/init:
    post:
      operationId: init-chain
      parameters:
        - description: A unique key that makes the request safe to retry. If a request is repeated with the same key, the edge returns the original response instead of running the request again. Keys expire after 24 hours or when the edge restarts. Reusing a key for a different request returns 422.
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
      summary: Initialize the cutover schedule in a new Redis deployment
      tags:
        - fleet
  /v1/customers/{customer}/account:
    get:
      operationId: get-customer-account
      parameters:
        - description: The customer, as it appears in the customer_assignment field of number records.
          in: path
          name: customer
          required: true
          schema:
            description: The customer, as it appears in the customer_assignment field of number records.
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
      summary: Get the customer record used to validate port-out requests
      tags:
        - orders
    patch:
      operationId: set-customer-account
      parameters:
        - description: A unique key that makes the request safe to retry. If a request is repeated with the same key, the edge returns the original response instead of running the request again. Keys expire after 24 hours or when the edge restarts. Reusing a key for a different request returns 422.
          in: header
          name: Idempotency-Key
          schema:
            maxLength: 128
            type: string
        - description: The customer, as it appears in the customer_assignment field of number records.
          in: path
          name: customer
          required: true
          schema:
            description: The customer, as it appears in the customer_assignment field of number records.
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
        - description: "Conditions on item fields, all of which must match. Examples: phase=armed,flipped; phase!=settled; customer_assignment~acme; due<2026-03-04T00:00:00Z. Separate alternatives with |."
          explode: true
          in: query
          name: filter
          schema:
            description: "Conditions on item fields, all of which must match. Examples: phase=armed,flipped; phase!=settled; customer_assignment~acme; due<2026-03-04T00:00:00Z. Separate alternatives with |."
            items:
              type: string
            maxItems: 16
            type:
              - array
              - "null"
        - description: The pagination cursor. Use the value of the "next" field in the previous response.
          explode: false
          in: query
          name: after
          schema:
            description: The pagination cursor. Use the value of the "next" field in the previous response.
            maxLength: 1024
            type: string
        - description: "The page size. Default: all items. If the \"limit\" or \"after\" parameter is set, items are sorted by ID."
          explode: false
          in: query
          name: limit
          schema:
            description: "The page size. Default: all items. If the \"limit\" or \"after\" parameter is set, items are sorted by ID."
            format: int64
            minimum: 0
            type: integer
        - description: Exclude items that finished before this time. This is faster than a filter because excluded items are not read.
          explode: false
          in: query
          name: since
          schema:
            description: Exclude items that finished before this time. This is faster than a filter because excluded items are not read.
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
      summary: List cutovers, active ones first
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
      summary: Get a cutover and its progress
      tags:
        - cutovers
  /v1/cutovers/{cutover}/acknowledge:
    post:
      operationId: acknowledge-cutover
      parameters:
        - description: A unique key that makes the request safe to retry. If a request is repeated with the same key, the edge returns the original response instead of running the request again. Keys expire after 24 hours or when the edge restarts. Reusing a key for a different request returns 422.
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
      summary: Accept lint warnings
      tags:
        - cutovers
  /v1/cutovers/{cutover}/activate:
    post:
      description: Requires a cutover whose mode is "on_evidence" and an order imported from the carrier. The cutover flips automatically when the carrier reports a number as active. If the carrier declines or does not respond, routing is unchanged and operators are paged.
      operationId: activate-cutover
      parameters:
        - description: A unique key that makes the request safe to retry. If a request is repeated with the same key, the edge returns the original response instead of running the request again. Keys expire after 24 hours or when the edge restarts. Reusing a key for a different request returns 422.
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
      summary: Ask the carrier to activate the numbers of an armed cutover
      tags:
        - cutovers
  /v1/cutovers/{cutover}/approve:
    post:
      description: Requires the approver role. Authors cannot approve their own plans. An approval can be used only once. It becomes invalid when it expires or when the plan is edited. A rollback can be approved before the flip.
      operationId: approve-cutover
      parameters:
        - description: A unique key that makes the request safe to retry. If a request is repeated with the same key, the edge returns the original response instead of running the request again. Keys expire after 24 hours or when the edge restarts. Reusing a key for a different request returns 422.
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
      summary: Approve the arming or rollback of a cutover
      tags:
        - cutovers
  /v1/cutovers/{cutover}/arm:
    post:
      description: Requires approval from a second person. The cutover is armed once every active edge has saved it.
      operationId: arm-cutover
      parameters:
        - description: A unique key that makes the request safe to retry. If a request is repeated with the same key, the edge returns the original response instead of running the request again. Keys expire after 24 hours or when the edge restarts. Reusing a key for a different request returns 422.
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
      summary: Arm a cutover so that it flips as planned
      tags:
        - cutovers
  /v1/cutovers/{cutover}/calls:
    get:
      description: Counts start when the cutover is armed and are kept for two hours. Counts from other edges are shared through Redis and lag by about one second. If Redis is unreachable, only this edge's calls are included.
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
        - description: "Return only calls routed at or after this time. Default: all stored calls."
          explode: false
          in: query
          name: since
          schema:
            description: "Return only calls routed at or after this time. Default: all stored calls."
            format: date-time
            type: string
        - description: The cursor from an earlier response. Only changes since that response are returned. Cannot be combined with the "since" parameter.
          explode: false
          in: query
          name: cursor
          schema:
            description: The cursor from an earlier response. Only changes since that response are returned. Cannot be combined with the "since" parameter.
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
      summary: Get per-second call counts for a cutover across all edges
      tags:
        - cutovers
  /v1/cutovers/{cutover}/cancel:
    post:
      operationId: cancel-cutover
      parameters:
        - description: A unique key that makes the request safe to retry. If a request is repeated with the same key, the edge returns the original response instead of running the request again. Keys expire after 24 hours or when the edge restarts. Reusing a key for a different request returns 422.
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
      summary: Cancel an armed cutover
      tags:
        - cutovers
  /v1/cutovers/{cutover}/delete:
    post:
      description: Only a cutover that has never changed routing can be deleted. Its order is not affected.
      operationId: delete-cutover
      parameters:
        - description: A unique key that makes the request safe to retry. If a request is repeated with the same key, the edge returns the original response instead of running the request again. Keys expire after 24 hours or when the edge restarts. Reusing a key for a different request returns 422.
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
        - description: A unique key that makes the request safe to retry. If a request is repeated with the same key, the edge returns the original response instead of running the request again. Keys expire after 24 hours or when the edge restarts. Reusing a key for a different request returns 422.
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
      summary: Flip an armed cutover as soon as all edges can apply the change
      tags:
        - cutovers
  /v1/cutovers/{cutover}/links:
    post:
      operationId: make-link
      parameters:
        - description: A unique key that makes the request safe to retry. If a request is repeated with the same key, the edge returns the original response instead of running the request again. Keys expire after 24 hours or when the edge restarts. Reusing a key for a different request returns 422.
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
      summary: Create a view-only link to a cutover that needs no token and is valid for up to 12 hours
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
      summary: Check a cutover for errors and warnings
      tags:
        - cutovers
  /v1/cutovers/{cutover}/move:
    post:
      operationId: move-cutover
      parameters:
        - description: A unique key that makes the request safe to retry. If a request is repeated with the same key, the edge returns the original response instead of running the request again. Keys expire after 24 hours or when the edge restarts. Reusing a key for a different request returns 422.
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
      summary: Move an armed cutover to a different time
      tags:
        - cutovers
  /v1/cutovers/{cutover}/networks:
    get:
      description: Covers all edges. Data is collected from the time the cutover is armed and kept for 90 days.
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
        - description: "Conditions on item fields, all of which must match. Examples: phase=armed,flipped; phase!=settled; customer_assignment~acme; due<2026-03-04T00:00:00Z. Separate alternatives with |."
          explode: true
          in: query
          name: filter
          schema:
            description: "Conditions on item fields, all of which must match. Examples: phase=armed,flipped; phase!=settled; customer_assignment~acme; due<2026-03-04T00:00:00Z. Separate alternatives with |."
            items:
              type: string
            maxItems: 16
            type:
              - array
              - "null"
        - description: The pagination cursor. Use the value of the "next" field in the previous response.
          explode: false
          in: query
          name: after
          schema:
            description: The pagination cursor. Use the value of the "next" field in the previous response.
            maxLength: 1024
            type: string
        - description: "The page size. Default: all items. If the \"limit\" or \"after\" parameter is set, items are sorted by ID."
          explode: false
          in: query
          name: limit
          schema:
            description: "The page size. Default: all items. If the \"limit\" or \"after\" parameter is set, items are sorted by ID."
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
      summary: List the networks that originate calls to a cutover's numbers, including those that still route through the losing provider
      tags:
        - cutovers
  /v1/cutovers/{cutover}/notes:
    post:
      operationId: note-cutover
      parameters:
        - description: A unique key that makes the request safe to retry. If a request is repeated with the same key, the edge returns the original response instead of running the request again. Keys expire after 24 hours or when the edge restarts. Reusing a key for a different request returns 422.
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
      summary: Add a note about a cutover to the journal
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
        - description: "The new flip time for the \"move\" action: an RFC 3339 timestamp, or a local time and time zone."
          explode: false
          in: query
          name: at
          schema:
            description: "The new flip time for the \"move\" action: an RFC 3339 timestamp, or a local time and time zone."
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
      summary: Preview the effect of an action on a cutover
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
      summary: Get the most recent rehearsal of a cutover
      tags:
        - cutovers
  /v1/cutovers/{cutover}/rehearse:
    post:
      description: Lints the cutover, checks the routing of every number on every edge, probes the gateways, and places test calls to both legacy and SpeakOps. A cutover must pass a rehearsal before it can be approved for arming.
      operationId: rehearse-cutover
      parameters:
        - description: A unique key that makes the request safe to retry. If a request is repeated with the same key, the edge returns the original response instead of running the request again. Keys expire after 24 hours or when the edge restarts. Reusing a key for a different request returns 422.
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
      summary: Rehearse a cutover
      tags:
        - cutovers
  /v1/cutovers/{cutover}/rollback:
    post:
      description: Routes the numbers back to where they were before the flip. Requires approval from a second person.
      operationId: rollback-cutover
      parameters:
        - description: A unique key that makes the request safe to retry. If a request is repeated with the same key, the edge returns the original response instead of running the request again. Keys expire after 24 hours or when the edge restarts. Reusing a key for a different request returns 422.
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
      summary: Roll back a cutover as soon as all edges can apply the change
      tags:
        - cutovers
  /v1/cutovers/{cutover}/signals:
    post:
      description: Intended for provider webhooks and call monitoring tools. Give each sender its own token with the operator role. If a submission is not accepted, the response explains why.
      operationId: signal-cutover
      parameters:
        - description: A unique key that makes the request safe to retry. If a request is repeated with the same key, the edge returns the original response instead of running the request again. Keys expire after 24 hours or when the edge restarts. Reusing a key for a different request returns 422.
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
      summary: Submit evidence of a port for a cutover whose mode is "on_evidence"
      tags:
        - cutovers
  /v1/edges:
    get:
      operationId: list-edges
      parameters:
        - description: "Conditions on item fields, all of which must match. Examples: phase=armed,flipped; phase!=settled; customer_assignment~acme; due<2026-03-04T00:00:00Z. Separate alternatives with |."
          explode: true
          in: query
          name: filter
          schema:
            description: "Conditions on item fields, all of which must match. Examples: phase=armed,flipped; phase!=settled; customer_assignment~acme; due<2026-03-04T00:00:00Z. Separate alternatives with |."
            items:
              type: string
            maxItems: 16
            type:
              - array
              - "null"
        - description: The pagination cursor. Use the value of the "next" field in the previous response.
          explode: false
          in: query
          name: after
          schema:
            description: The pagination cursor. Use the value of the "next" field in the previous response.
            maxLength: 1024
            type: string
        - description: "The page size. Default: all items. If the \"limit\" or \"after\" parameter is set, items are sorted by ID."
          explode: false
          in: query
          name: limit
          schema:
            description: "The page size. Default: all items. If the \"limit\" or \"after\" parameter is set, items are sorted by ID."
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
      summary: List the edges in the fleet, as of their last heartbeat
      tags:
        - fleet
  /v1/edges/{edge}/declare-off:
    post:
      description: "Cutovers cannot be armed, canceled or rolled back while an edge is unreachable, because that edge might still be handling calls. Use this operation to declare that the edge has stopped and to remove it from the fleet. The removal cannot be undone: if the edge returns, it joins with a new identity."
      operationId: declare-off
      parameters:
        - description: A unique key that makes the request safe to retry. If a request is repeated with the same key, the edge returns the original response instead of running the request again. Keys expire after 24 hours or when the edge restarts. Reusing a key for a different request returns 422.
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
      summary: Declare an edge permanently offline
      tags:
        - fleet
  /v1/emergency:
    get:
      operationId: list-emergency-switches
      parameters:
        - description: "Conditions on item fields, all of which must match. Examples: phase=armed,flipped; phase!=settled; customer_assignment~acme; due<2026-03-04T00:00:00Z. Separate alternatives with |."
          explode: true
          in: query
          name: filter
          schema:
            description: "Conditions on item fields, all of which must match. Examples: phase=armed,flipped; phase!=settled; customer_assignment~acme; due<2026-03-04T00:00:00Z. Separate alternatives with |."
            items:
              type: string
            maxItems: 16
            type:
              - array
              - "null"
        - description: The pagination cursor. Use the value of the "next" field in the previous response.
          explode: false
          in: query
          name: after
          schema:
            description: The pagination cursor. Use the value of the "next" field in the previous response.
            maxLength: 1024
            type: string
        - description: "The page size. Default: all items. If the \"limit\" or \"after\" parameter is set, items are sorted by ID."
          explode: false
          in: query
          name: limit
          schema:
            description: "The page size. Default: all items. If the \"limit\" or \"after\" parameter is set, items are sorted by ID."
            format: int64
            minimum: 0
            type: integer
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/EmergencyList"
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
      summary: List the emergency routing changes (emergency switches) in effect on this edge
      tags:
        - fleet
    post:
      description: The edge applies the emergency routing change and sends it directly to the other edges. The change is not atomic, so check the response for edges that were not reached.
      operationId: start-emergency-switch
      parameters:
        - description: A unique key that makes the request safe to retry. If a request is repeated with the same key, the edge returns the original response instead of running the request again. Keys expire after 24 hours or when the edge restarts. Reusing a key for a different request returns 422.
          in: header
          name: Idempotency-Key
          schema:
            maxLength: 128
            type: string
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/EmergencyRequest"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/EmergencyResult"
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
            - operator
      summary: Route numbers to legacy or SpeakOps immediately, without using Redis
      tags:
        - fleet
  /v1/emergency/end:
    post:
      operationId: end-emergency-switch
      parameters:
        - description: A unique key that makes the request safe to retry. If a request is repeated with the same key, the edge returns the original response instead of running the request again. Keys expire after 24 hours or when the edge restarts. Reusing a key for a different request returns 422.
          in: header
          name: Idempotency-Key
          schema:
            maxLength: 128
            type: string
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/EmergencyTargets"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/EmergencyResult"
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
            - operator
      summary: End emergency routing early for the specified numbers
      tags:
        - fleet
  /v1/events:
    get:
      description: Each message has an id, an event name that matches its kind, and an Event object as its data. An event named "gap" means that events were missed and that the client should reload its state. An idle stream sends a keepalive comment every 15 seconds. The stream closes when the configured API tokens change or the edge stops. To resume, reconnect with Last-Event-ID.
      operationId: stream-events
      parameters:
        - description: "Resume after this event ID. Send 0 to receive all buffered events. Default: only new events."
          in: header
          name: Last-Event-ID
          schema:
            description: "Resume after this event ID. Send 0 to receive all buffered events. Default: only new events."
            type: string
        - description: Return only events whose kind starts with this prefix. For example, the prefix "cutover" matches "cutover.armed".
          explode: true
          in: query
          name: kind
          schema:
            description: Return only events whose kind starts with this prefix. For example, the prefix "cutover" matches "cutover.armed".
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
          description: An event stream that stays open until the client disconnects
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
      summary: Stream changes as server-sent events
      tags:
        - events
  /v1/explain:
    get:
      description: Runs the live routing logic with this edge's current number table, configuration and clock. No call is placed, and nothing counts toward limits or metrics.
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
        - description: "The time of the call. Default: now."
          explode: false
          in: query
          name: at
          schema:
            description: "The time of the call. Default: now."
            format: date-time
            type: string
        - description: The inbound trunk.
          explode: false
          in: query
          name: trunk
          schema:
            description: The inbound trunk.
            maxLength: 128
            type: string
        - description: The caller ID, used for loop detection.
          explode: false
          in: query
          name: caller
          schema:
            description: The caller ID, used for loop detection.
            maxLength: 64
            type: string
        - description: Simulate a test call that is forced to legacy or SpeakOps.
          explode: false
          in: query
          name: forced
          schema:
            description: Simulate a test call that is forced to legacy or SpeakOps.
            enum:
              - legacy
              - speakops
            type: string
        - description: Simulate a PSAP callback.
          explode: false
          in: query
          name: psap
          schema:
            description: Simulate a PSAP callback.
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
      summary: Explain how a call would be routed
      tags:
        - explain
    post:
      description: Runs the live routing logic with this edge's current number table, configuration and clock. No call is placed, and nothing counts toward limits or metrics.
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
      summary: Explain how up to 1,000 calls would be routed
      tags:
        - explain
  /v1/gateways:
    get:
      operationId: list-gateways
      parameters:
        - description: "Conditions on item fields, all of which must match. Examples: phase=armed,flipped; phase!=settled; customer_assignment~acme; due<2026-03-04T00:00:00Z. Separate alternatives with |."
          explode: true
          in: query
          name: filter
          schema:
            description: "Conditions on item fields, all of which must match. Examples: phase=armed,flipped; phase!=settled; customer_assignment~acme; due<2026-03-04T00:00:00Z. Separate alternatives with |."
            items:
              type: string
            maxItems: 16
            type:
              - array
              - "null"
        - description: The pagination cursor. Use the value of the "next" field in the previous response.
          explode: false
          in: query
          name: after
          schema:
            description: The pagination cursor. Use the value of the "next" field in the previous response.
            maxLength: 1024
            type: string
        - description: "The page size. Default: all items. If the \"limit\" or \"after\" parameter is set, items are sorted by ID."
          explode: false
          in: query
          name: limit
          schema:
            description: "The page size. Default: all items. If the \"limit\" or \"after\" parameter is set, items are sorted by ID."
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
      summary: List gateways and their health
      tags:
        - gateways
  /v1/journal:
    get:
      operationId: list-journal
      parameters:
        - description: Filter conditions, in the same format as for other lists. A filtered page can be short or empty even when more pages follow.
          explode: true
          in: query
          name: filter
          schema:
            description: Filter conditions, in the same format as for other lists. A filtered page can be short or empty even when more pages follow.
            items:
              type: string
            maxItems: 16
            type:
              - array
              - "null"
        - description: Start after this entry ID. Use -N to get the last N entries, up to 10,000.
          explode: false
          in: query
          name: after
          schema:
            description: Start after this entry ID. Use -N to get the last N entries, up to 10,000.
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
      summary: List journal entries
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
      summary: Verify the integrity of the journal
      tags:
        - journal
  /v1/limits:
    get:
      operationId: list-limits
      parameters:
        - description: "Conditions on item fields, all of which must match. Examples: phase=armed,flipped; phase!=settled; customer_assignment~acme; due<2026-03-04T00:00:00Z. Separate alternatives with |."
          explode: true
          in: query
          name: filter
          schema:
            description: "Conditions on item fields, all of which must match. Examples: phase=armed,flipped; phase!=settled; customer_assignment~acme; due<2026-03-04T00:00:00Z. Separate alternatives with |."
            items:
              type: string
            maxItems: 16
            type:
              - array
              - "null"
        - description: The pagination cursor. Use the value of the "next" field in the previous response.
          explode: false
          in: query
          name: after
          schema:
            description: The pagination cursor. Use the value of the "next" field in the previous response.
            maxLength: 1024
            type: string
        - description: "The page size. Default: all items. If the \"limit\" or \"after\" parameter is set, items are sorted by ID."
          explode: false
          in: query
          name: limit
          schema:
            description: "The page size. Default: all items. If the \"limit\" or \"after\" parameter is set, items are sorted by ID."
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
      summary: List trunk limits, with this edge's share of each limit and current load
      tags:
        - limits
  /v1/links:
    get:
      operationId: list-links
      parameters:
        - description: "Conditions on item fields, all of which must match. Examples: phase=armed,flipped; phase!=settled; customer_assignment~acme; due<2026-03-04T00:00:00Z. Separate alternatives with |."
          explode: true
          in: query
          name: filter
          schema:
            description: "Conditions on item fields, all of which must match. Examples: phase=armed,flipped; phase!=settled; customer_assignment~acme; due<2026-03-04T00:00:00Z. Separate alternatives with |."
            items:
              type: string
            maxItems: 16
            type:
              - array
              - "null"
        - description: The pagination cursor. Use the value of the "next" field in the previous response.
          explode: false
          in: query
          name: after
          schema:
            description: The pagination cursor. Use the value of the "next" field in the previous response.
            maxLength: 1024
            type: string
        - description: "The page size. Default: all items. If the \"limit\" or \"after\" parameter is set, items are sorted by ID."
          explode: false
          in: query
          name: limit
          schema:
            description: "The page size. Default: all items. If the \"limit\" or \"after\" parameter is set, items are sorted by ID."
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
      summary: List view-only cutover links
      tags:
        - links
  /v1/links/{id}:
    delete:
      operationId: withdraw-link
      parameters:
        - description: A unique key that makes the request safe to retry. If a request is repeated with the same key, the edge returns the original response instead of running the request again. Keys expire after 24 hours or when the edge restarts. Reusing a key for a different request returns 422.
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
      summary: Revoke a link; succeeds even if the link does not exist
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
      summary: Get the log level
      tags:
        - log
    put:
      operationId: set-log-level
      parameters:
        - description: A unique key that makes the request safe to retry. If a request is repeated with the same key, the edge returns the original response instead of running the request again. Keys expire after 24 hours or when the edge restarts. Reusing a key for a different request returns 422.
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
      summary: Set the log level until the edge restarts
      tags:
        - log
  /v1/lookups:
    post:
      description: Requires the operator role because lookups are billed. If a lookup source fails, the number's status is reported as "unknown". Lookups do not change number records.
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
      summary: Look up the LRN, carrier and last port date of numbers
      tags:
        - numbers
  /v1/lost-numbers:
    get:
      operationId: list-lost-numbers
      parameters:
        - description: "Conditions on item fields, all of which must match. Examples: phase=armed,flipped; phase!=settled; customer_assignment~acme; due<2026-03-04T00:00:00Z. Separate alternatives with |."
          explode: true
          in: query
          name: filter
          schema:
            description: "Conditions on item fields, all of which must match. Examples: phase=armed,flipped; phase!=settled; customer_assignment~acme; due<2026-03-04T00:00:00Z. Separate alternatives with |."
            items:
              type: string
            maxItems: 16
            type:
              - array
              - "null"
        - description: The pagination cursor. Use the value of the "next" field in the previous response.
          explode: false
          in: query
          name: after
          schema:
            description: The pagination cursor. Use the value of the "next" field in the previous response.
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
      summary: List the number records that Redis has lost but that this edge still uses
      tags:
        - numbers
  /v1/lost-numbers/reapply:
    post:
      description: Requires an edge with redis.writer configured. It is safe to repeat this operation or run it on multiple edges.
      operationId: reapply-lost-numbers
      parameters:
        - description: A unique key that makes the request safe to retry. If a request is repeated with the same key, the edge returns the original response instead of running the request again. Keys expire after 24 hours or when the edge restarts. Reusing a key for a different request returns 422.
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
      summary: Write lost records back to Redis, keeping any newer versions
      tags:
        - numbers
  /v1/number-requests:
    get:
      operationId: list-number-requests
      parameters:
        - description: "Conditions on item fields, all of which must match. Examples: phase=armed,flipped; phase!=settled; customer_assignment~acme; due<2026-03-04T00:00:00Z. Separate alternatives with |."
          explode: true
          in: query
          name: filter
          schema:
            description: "Conditions on item fields, all of which must match. Examples: phase=armed,flipped; phase!=settled; customer_assignment~acme; due<2026-03-04T00:00:00Z. Separate alternatives with |."
            items:
              type: string
            maxItems: 16
            type:
              - array
              - "null"
        - description: The pagination cursor. Use the value of the "next" field in the previous response.
          explode: false
          in: query
          name: after
          schema:
            description: The pagination cursor. Use the value of the "next" field in the previous response.
            maxLength: 1024
            type: string
        - description: "The page size. Default: all items. If the \"limit\" or \"after\" parameter is set, items are sorted by ID."
          explode: false
          in: query
          name: limit
          schema:
            description: "The page size. Default: all items. If the \"limit\" or \"after\" parameter is set, items are sorted by ID."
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
      summary: List the changes to number records that are awaiting approval
      tags:
        - numbers
  /v1/numbers:
    get:
      operationId: list-numbers
      parameters:
        - description: Start after this number. Use the value of the "next" field in the previous response.
          explode: false
          in: query
          name: after
          schema:
            description: Start after this number. Use the value of the "next" field in the previous response.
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
        - description: Return only numbers with this prefix, such as +1202.
          explode: false
          in: query
          name: prefix
          schema:
            description: Return only numbers with this prefix, such as +1202.
            maxLength: 32
            type: string
        - description: Return only numbers that end with these digits, such as 0143.
          explode: false
          in: query
          name: suffix
          schema:
            description: Return only numbers that end with these digits, such as 0143.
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
        - description: Return only numbers with an override.
          explode: false
          in: query
          name: override
          schema:
            description: Return only numbers with an override.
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
      summary: List the numbers on this edge in ascending order
      tags:
        - numbers
  /v1/numbers/{number}:
    delete:
      operationId: delete-number
      parameters:
        - description: A unique key that makes the request safe to retry. If a request is repeated with the same key, the edge returns the original response instead of running the request again. Keys expire after 24 hours or when the edge restarts. Reusing a key for a different request returns 422.
          in: header
          name: Idempotency-Key
          schema:
            maxLength: 128
            type: string
        - description: The number in E.164 format.
          in: path
          name: number
          required: true
          schema:
            description: The number in E.164 format.
            examples:
              - "+12025550143"
            maxLength: 32
            type: string
        - description: Delete the record only if it has this revision.
          in: header
          name: If-Match
          schema:
            description: Delete the record only if it has this revision.
            maxLength: 32
            type: string
        - description: The reason to record in the number's history and the journal.
          explode: false
          in: query
          name: reason
          schema:
            description: The reason to record in the number's history and the journal.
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
      summary: Delete a number record; succeeds even if the record does not exist
      tags:
        - numbers
    get:
      operationId: get-number
      parameters:
        - description: The number in E.164 format.
          in: path
          name: number
          required: true
          schema:
            description: The number in E.164 format.
            examples:
              - "+12025550143"
            maxLength: 32
            type: string
        - description: Where to read the record from. Use "table" for this edge's in-memory copy, or "store" for Redis.
          explode: false
          in: query
          name: from
          schema:
            default: table
            description: Where to read the record from. Use "table" for this edge's in-memory copy, or "store" for Redis.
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
      summary: Get a number record
      tags:
        - numbers
    patch:
      description: Without If-Match, the edge reads the current record and updates it. If another client changes the record between those two steps, nothing is written and the response is 409. Requires an edge with redis.writer configured.
      operationId: set-number
      parameters:
        - description: A unique key that makes the request safe to retry. If a request is repeated with the same key, the edge returns the original response instead of running the request again. Keys expire after 24 hours or when the edge restarts. Reusing a key for a different request returns 422.
          in: header
          name: Idempotency-Key
          schema:
            maxLength: 128
            type: string
        - description: The number in E.164 format.
          in: path
          name: number
          required: true
          schema:
            description: The number in E.164 format.
            examples:
              - "+12025550143"
            maxLength: 32
            type: string
        - description: Update the record only if it has this revision. Use * to match any existing record.
          in: header
          name: If-Match
          schema:
            description: Update the record only if it has this revision. Use * to match any existing record.
            maxLength: 32
            type: string
        - description: Use * to create the record only if it does not exist.
          in: header
          name: If-None-Match
          schema:
            description: Use * to create the record only if it does not exist.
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
      summary: Create or update a number record
      tags:
        - numbers
  /v1/numbers/{number}/changes:
    get:
      operationId: get-number-changes
      parameters:
        - description: The number in E.164 format.
          in: path
          name: number
          required: true
          schema:
            description: The number in E.164 format.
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
      summary: Get the change history of a number record
      tags:
        - numbers
  /v1/numbers/{number}/history:
    get:
      operationId: get-number-history
      parameters:
        - description: The number in E.164 format.
          in: path
          name: number
          required: true
          schema:
            description: The number in E.164 format.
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
      summary: Get a number's current and past port orders and their journal entries
      tags:
        - numbers
  /v1/numbers/{number}/request:
    delete:
      operationId: withdraw-number-change
      parameters:
        - description: A unique key that makes the request safe to retry. If a request is repeated with the same key, the edge returns the original response instead of running the request again. Keys expire after 24 hours or when the edge restarts. Reusing a key for a different request returns 422.
          in: header
          name: Idempotency-Key
          schema:
            maxLength: 128
            type: string
        - description: The number in E.164 format.
          in: path
          name: number
          required: true
          schema:
            description: The number in E.164 format.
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
      summary: Withdraw or decline a change request
      tags:
        - numbers
    post:
      operationId: request-number-change
      parameters:
        - description: A unique key that makes the request safe to retry. If a request is repeated with the same key, the edge returns the original response instead of running the request again. Keys expire after 24 hours or when the edge restarts. Reusing a key for a different request returns 422.
          in: header
          name: Idempotency-Key
          schema:
            maxLength: 128
            type: string
        - description: The number in E.164 format.
          in: path
          name: number
          required: true
          schema:
            description: The number in E.164 format.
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
      summary: Request approval to change a number record when the set-number operation returns the error "approval_required"
      tags:
        - numbers
  /v1/numbers/{number}/request/approve:
    post:
      operationId: approve-number-change
      parameters:
        - description: A unique key that makes the request safe to retry. If a request is repeated with the same key, the edge returns the original response instead of running the request again. Keys expire after 24 hours or when the edge restarts. Reusing a key for a different request returns 422.
          in: header
          name: Idempotency-Key
          schema:
            maxLength: 128
            type: string
        - description: The number in E.164 format.
          in: path
          name: number
          required: true
          schema:
            description: The number in E.164 format.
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
      summary: Approve and apply a change requested by another operator
      tags:
        - numbers
  /v1/numbers/{number}/test:
    post:
      description: Places a real call through one of this edge's listeners, using the trunk specified by cutover.test_trunk. The call rings the number's actual destination.
      operationId: test-number
      parameters:
        - description: A unique key that makes the request safe to retry. If a request is repeated with the same key, the edge returns the original response instead of running the request again. Keys expire after 24 hours or when the edge restarts. Reusing a key for a different request returns 422.
          in: header
          name: Idempotency-Key
          schema:
            maxLength: 128
            type: string
        - description: The number in E.164 format.
          in: path
          name: number
          required: true
          schema:
            description: The number in E.164 format.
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
      summary: Place a test call and report whether legacy or SpeakOps answered and whether there was audio
      tags:
        - numbers
  /v1/offenders:
    get:
      operationId: list-offenders
      parameters:
        - description: "Conditions on item fields, all of which must match. Examples: phase=armed,flipped; phase!=settled; customer_assignment~acme; due<2026-03-04T00:00:00Z. Separate alternatives with |."
          explode: true
          in: query
          name: filter
          schema:
            description: "Conditions on item fields, all of which must match. Examples: phase=armed,flipped; phase!=settled; customer_assignment~acme; due<2026-03-04T00:00:00Z. Separate alternatives with |."
            items:
              type: string
            maxItems: 16
            type:
              - array
              - "null"
        - description: The pagination cursor. Use the value of the "next" field in the previous response.
          explode: false
          in: query
          name: after
          schema:
            description: The pagination cursor. Use the value of the "next" field in the previous response.
            maxLength: 1024
            type: string
        - description: "The page size. Default: all items. If the \"limit\" or \"after\" parameter is set, items are sorted by ID."
          explode: false
          in: query
          name: limit
          schema:
            description: "The page size. Default: all items. If the \"limit\" or \"after\" parameter is set, items are sorted by ID."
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
      summary: "List unknown sources whose traffic was dropped: the 100 busiest, plus others that recently attempted a call"
      tags:
        - limits
  /v1/orders:
    get:
      operationId: list-orders
      parameters:
        - description: "Conditions on item fields, all of which must match. Examples: phase=armed,flipped; phase!=settled; customer_assignment~acme; due<2026-03-04T00:00:00Z. Separate alternatives with |."
          explode: true
          in: query
          name: filter
          schema:
            description: "Conditions on item fields, all of which must match. Examples: phase=armed,flipped; phase!=settled; customer_assignment~acme; due<2026-03-04T00:00:00Z. Separate alternatives with |."
            items:
              type: string
            maxItems: 16
            type:
              - array
              - "null"
        - description: The pagination cursor. Use the value of the "next" field in the previous response.
          explode: false
          in: query
          name: after
          schema:
            description: The pagination cursor. Use the value of the "next" field in the previous response.
            maxLength: 1024
            type: string
        - description: "The page size. Default: all items. If the \"limit\" or \"after\" parameter is set, items are sorted by ID."
          explode: false
          in: query
          name: limit
          schema:
            description: "The page size. Default: all items. If the \"limit\" or \"after\" parameter is set, items are sorted by ID."
            format: int64
            minimum: 0
            type: integer
        - description: Exclude items that finished before this time. This is faster than a filter because excluded items are not read.
          explode: false
          in: query
          name: since
          schema:
            description: Exclude items that finished before this time. This is faster than a filter because excluded items are not read.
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
      summary: List port orders
      tags:
        - orders
  /v1/orders/import:
    post:
      description: Imports the numbers, providers, FOC date and any rejection reasons. If the order has an FOC date, a cutover is also planned and linted. Importing the same order again updates it.
      operationId: import-order
      parameters:
        - description: A unique key that makes the request safe to retry. If a request is repeated with the same key, the edge returns the original response instead of running the request again. Keys expire after 24 hours or when the edge restarts. Reusing a key for a different request returns 422.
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
      summary: Import a port order from a carrier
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
      summary: Get a port order
      tags:
        - orders
  /v1/orders/{order}/delete:
    post:
      description: Only an order that has never changed routing can be deleted. Number records are not affected, and the journal keeps the order's history.
      operationId: delete-order
      parameters:
        - description: A unique key that makes the request safe to retry. If a request is repeated with the same key, the edge returns the original response instead of running the request again. Keys expire after 24 hours or when the edge restarts. Reusing a key for a different request returns 422.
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
      summary: Delete an order created by mistake, along with its cutovers
      tags:
        - orders
  /v1/orders/{order}/details:
    post:
      description: Omitted fields are unchanged. Timestamps and author names are set by the edge.
      operationId: add-order-details
      parameters:
        - description: A unique key that makes the request safe to retry. If a request is repeated with the same key, the edge returns the original response instead of running the request again. Keys expire after 24 hours or when the edge restarts. Reusing a key for a different request returns 422.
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
      summary: Add a contact, comments, documents, service statuses or a carrier reference to an order
      tags:
        - orders
  /v1/orders/{order}/events:
    post:
      description: If the event suspends the port, the order's armed cutover is canceled first. The order shows the cancellation as pending until every edge has confirmed it.
      operationId: tell-order
      parameters:
        - description: A unique key that makes the request safe to retry. If a request is repeated with the same key, the edge returns the original response instead of running the request again. Keys expire after 24 hours or when the edge restarts. Reusing a key for a different request returns 422.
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
              description: A port order event.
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
      summary: Record an order event, such as an FOC, exception, activation or cancellation
      tags:
        - orders
  /v1/orders/{order}/messages/preview:
    get:
      operationId: preview-message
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
        - description: "The message to preview. Default: the message for the order's current state."
          explode: false
          in: query
          name: message
          schema:
            description: "The message to preview. Default: the message for the order's current state."
            enum:
              - sign
              - submitted
              - date
              - refused
              - done
            type: string
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/MessagePreview"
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
      summary: Preview a message to the customer
      tags:
        - orders
  /v1/orders/{order}/messages/resend:
    post:
      description: The message is queued for the order's current contact. If it is already queued, it is retried immediately.
      operationId: resend-message
      parameters:
        - description: A unique key that makes the request safe to retry. If a request is repeated with the same key, the edge returns the original response instead of running the request again. Keys expire after 24 hours or when the edge restarts. Reusing a key for a different request returns 422.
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
              $ref: "#/components/schemas/MessageResend"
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
      summary: Resend the current message to the customer
      tags:
        - orders
  /v1/orders/{order}/port-out:
    post:
      description: Creates the order if it does not exist. Operators are notified immediately, twice before the deadline, and once after it.
      operationId: ask-port-out
      parameters:
        - description: A unique key that makes the request safe to retry. If a request is repeated with the same key, the edge returns the original response instead of running the request again. Keys expire after 24 hours or when the edge restarts. Reusing a key for a different request returns 422.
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
      summary: Record a port-out request and its response deadline
      tags:
        - orders
  /v1/orders/{order}/refuse:
    post:
      operationId: refuse-port-out
      parameters:
        - description: A unique key that makes the request safe to retry. If a request is repeated with the same key, the edge returns the original response instead of running the request again. Keys expire after 24 hours or when the edge restarts. Reusing a key for a different request returns 422.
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
      summary: Reject a port-out request
      tags:
        - orders
  /v1/orders/{order}/release:
    post:
      description: If approval by a second person is required, one person proposes releasing the numbers and another confirms. At least one of the two must have the approver role.
      operationId: release-port-out
      parameters:
        - description: A unique key that makes the request safe to retry. If a request is repeated with the same key, the edge returns the original response instead of running the request again. Keys expire after 24 hours or when the edge restarts. Reusing a key for a different request returns 422.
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
      summary: Authorize a port-out request
      tags:
        - orders
  /v1/orders/{order}/status-link:
    get:
      operationId: get-status-link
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
                $ref: "#/components/schemas/StatusLink"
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
      summary: Get the link to the customer's status page
      tags:
        - orders
    post:
      description: Any earlier link stops working immediately.
      operationId: replace-status-link
      parameters:
        - description: A unique key that makes the request safe to retry. If a request is repeated with the same key, the edge returns the original response instead of running the request again. Keys expire after 24 hours or when the edge restarts. Reusing a key for a different request returns 422.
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
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/StatusLink"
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
      summary: Create or replace the link to the customer's status page
      tags:
        - orders
  /v1/orders/{order}/status-link/revoke:
    post:
      description: Messages to the customer do not include a link until a new one is created.
      operationId: revoke-status-link
      parameters:
        - description: A unique key that makes the request safe to retry. If a request is repeated with the same key, the edge returns the original response instead of running the request again. Keys expire after 24 hours or when the edge restarts. Reusing a key for a different request returns 422.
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
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/StatusLink"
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
      summary: Revoke the link to the customer's status page
      tags:
        - orders
  /v1/plans:
    post:
      description: Updating an existing order or cutover invalidates its approvals. An armed cutover cannot be edited. Instead, move it to a different time or cancel it.
      operationId: plan
      parameters:
        - description: A unique key that makes the request safe to retry. If a request is repeated with the same key, the edge returns the original response instead of running the request again. Keys expire after 24 hours or when the edge restarts. Reusing a key for a different request returns 422.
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
      summary: Create or update an order, its cutover, or both, and lint them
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
      description: Returns each number's current provider, porting process, blocking issues and customer requirements. Requires the operator role because some carriers charge for lookups.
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
      summary: Check whether numbers can be ported before creating an order
      tags:
        - orders
  /v1/reload:
    post:
      operationId: reload
      parameters:
        - description: A unique key that makes the request safe to retry. If a request is repeated with the same key, the edge returns the original response instead of running the request again. Keys expire after 24 hours or when the edge restarts. Reusing a key for a different request returns 422.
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
      summary: Reload the configuration atomically
      tags:
        - config
  /v1/restore/chain:
    post:
      operationId: restore-chain
      parameters:
        - description: A unique key that makes the request safe to retry. If a request is repeated with the same key, the edge returns the original response instead of running the request again. Keys expire after 24 hours or when the edge restarts. Reusing a key for a different request returns 422.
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
      summary: Restore the cutover schedule if every edge has lost it
      tags:
        - backup
  /v1/restore/documents:
    post:
      operationId: restore-documents
      parameters:
        - description: A unique key that makes the request safe to retry. If a request is repeated with the same key, the edge returns the original response instead of running the request again. Keys expire after 24 hours or when the edge restarts. Reusing a key for a different request returns 422.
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
      summary: Restore number lists, orders, plans and approvals
      tags:
        - backup
  /v1/restore/history:
    post:
      operationId: restore-history
      parameters:
        - description: A unique key that makes the request safe to retry. If a request is repeated with the same key, the edge returns the original response instead of running the request again. Keys expire after 24 hours or when the edge restarts. Reusing a key for a different request returns 422.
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
      summary: Restore the change history of number records, adding only entries older than those in Redis
      tags:
        - backup
  /v1/restore/journal:
    post:
      operationId: restore-journal
      parameters:
        - description: A unique key that makes the request safe to retry. If a request is repeated with the same key, the edge returns the original response instead of running the request again. Keys expire after 24 hours or when the edge restarts. Reusing a key for a different request returns 422.
          in: header
          name: Idempotency-Key
          schema:
            maxLength: 128
            type: string
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/RestoringJournal"
        required: true
      responses:
        "200":
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RestoredJournal"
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
      summary: Restore the journal entries that Redis has lost
      tags:
        - backup
  /v1/restore/numbers:
    post:
      operationId: restore-numbers
      parameters:
        - description: A unique key that makes the request safe to retry. If a request is repeated with the same key, the edge returns the original response instead of running the request again. Keys expire after 24 hours or when the edge restarts. Reusing a key for a different request returns 422.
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
      summary: Restore number records from a backup without overwriting newer records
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
      summary: Preview a restore without changing Redis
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
      summary: Get the status of this edge
      tags:
        - status
  /v1/switches:
    post:
      description: To arm the resulting cutover, run a batch with the "request" action. If lint finds an error, the cutover is not saved.
      operationId: plan-switch
      parameters:
        - description: A unique key that makes the request safe to retry. If a request is repeated with the same key, the edge returns the original response instead of running the request again. Keys expire after 24 hours or when the edge restarts. Reusing a key for a different request returns 422.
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
      summary: Plan a routing change without a port order
      tags:
        - cutovers
  /v1/trunks:
    get:
      operationId: list-trunks
      parameters:
        - description: "Conditions on item fields, all of which must match. Examples: phase=armed,flipped; phase!=settled; customer_assignment~acme; due<2026-03-04T00:00:00Z. Separate alternatives with |."
          explode: true
          in: query
          name: filter
          schema:
            description: "Conditions on item fields, all of which must match. Examples: phase=armed,flipped; phase!=settled; customer_assignment~acme; due<2026-03-04T00:00:00Z. Separate alternatives with |."
            items:
              type: string
            maxItems: 16
            type:
              - array
              - "null"
        - description: The pagination cursor. Use the value of the "next" field in the previous response.
          explode: false
          in: query
          name: after
          schema:
            description: The pagination cursor. Use the value of the "next" field in the previous response.
            maxLength: 1024
            type: string
        - description: "The page size. Default: all items. If the \"limit\" or \"after\" parameter is set, items are sorted by ID."
          explode: false
          in: query
          name: limit
          schema:
            description: "The page size. Default: all items. If the \"limit\" or \"after\" parameter is set, items are sorted by ID."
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
      summary: List trunks with their limits and current usage
      tags:
        - trunks
