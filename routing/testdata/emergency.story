# An emergency switch outranks the timeline, and does not wait for the clock or for a pending change.
number +12025550143 porting_state=armed routing_authority=legacy customer_assignment=acme
cutover c-7 revision=1 legacy until 10:00:00 then speakops
emergency legacy
10:00:00 +-0.5ms -> route legacy via=l1,l2 because=emergency
10:30:00 +-0.5ms -> route legacy via=l1,l2 because=emergency
