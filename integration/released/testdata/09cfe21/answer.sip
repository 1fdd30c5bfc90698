SIP/2.0 200 OK
Via: SIP/2.0/UDP 127.0.0.1:15442;branch=z9hG4bK-29110-1-0
Record-Route: <sip:69S5-kcWfAyziyMNP5Jtzrw5BlJeS37k3HlKHsAmHPCYdBOdat5R-dAU0HK9gCJCZfI-Z8v2Cg3Meys_xo8t.HikwW-GkCf0xr.3aCbCKTyYHw@127.0.0.1:15366;lr>
From: "QA" <sip:+14155550123@127.0.0.1:15442;user=phone>;tag=29110c1
To: <sip:+12025550120@127.0.0.1:15366;user=phone>;tag=29109s1
Call-ID: 1-29110@127.0.0.1
CSeq: 1 INVITE
Contact: <sip:gw@127.0.0.1:15362;transport=UDP;gw=speakops-a>
Allow: INVITE, ACK, CANCEL, BYE, OPTIONS, UPDATE, PRACK, INFO, REFER, NOTIFY
Supported: 100rel, timer
Content-Type: application/sdp
X-SpeakOps-Decision: speakops;because=record;route=speakops-main;gateway=speakops-a;revision=1798239888218153;call=6b2ef692392e398e37fb5b9b
Content-Length:   222
