<?xml version="1.0" encoding="UTF-8"?>
<!-- A call is answered, held for -d milliseconds (default 0) and hung up by the caller.
     Shows: immediate 100, 180 and 200 in order, the right gateway, ACK and BYE through the route token.

     Run:       sipp 127.0.0.1:5060 -sf integration/sipp/uac_answered.xml -i 127.0.0.1 -s +12025550100 -key gateway legacy-a -m 1
     Gateway:   sipp -sf integration/sipp/uas_answered.xml -i 127.0.0.1 -p 5070 -key gateway legacy-a
     All of it: go test ./integration -v -run 'TestScenarios/answered$' -->
<scenario name="uac_answered">
  <send retrans="500">
    <![CDATA[
INVITE sip:[service]@[remote_ip]:[remote_port];user=phone SIP/2.0
Via: SIP/2.0/[transport] [local_ip]:[local_port];branch=[branch]
Max-Forwards: 70
From: "QA" <sip:+14155550123@[local_ip]:[local_port];user=phone>;tag=[pid]c[call_number]
To: <sip:[service]@[remote_ip]:[remote_port];user=phone>
Call-ID: [call_id]
CSeq: 1 INVITE
Contact: <sip:+14155550123@[local_ip]:[local_port];transport=[transport]>
Allow: INVITE, ACK, CANCEL, BYE, OPTIONS, UPDATE, PRACK, INFO, REFER, NOTIFY
Supported: 100rel, timer
User-Agent: sipp-qa
Content-Type: application/sdp
Content-Length: [len]

v=0
o=qa 53655765 1 IN IP[media_ip_type] [media_ip]
s=-
c=IN IP[media_ip_type] [media_ip]
t=0 0
m=audio 20000 RTP/AVP 0 8 101
a=rtpmap:0 PCMU/8000
a=rtpmap:8 PCMA/8000
a=rtpmap:101 telephone-event/8000
a=fmtp:101 0-15
a=ptime:20
a=sendrecv
]]>
  </send>
  <recv response="100"/>
  <recv response="180"/>
  <!-- the gateway that answered must be the one the caller names -->
  <recv response="200" rrs="true">
    <action>
      <ereg regexp="gw=([a-z-]+)" search_in="hdr" header="Contact:" check_it="true" assign_to="contact,answered_by"/>
      <assignstr assign_to="verdict" value="expected [gateway], answered by [$answered_by]"/>
      <ereg regexp="^expected ([a-z-]+), answered by \1$" search_in="var" variable="verdict" check_it="true" assign_to="routed"/>
      <log message="CALL [service] [gateway] [$answered_by]"/>
    </action>
  </recv>
  <send>
    <![CDATA[
ACK [next_url] SIP/2.0
Via: SIP/2.0/[transport] [local_ip]:[local_port];branch=[branch]
[routes]
Max-Forwards: 70
From: "QA" <sip:+14155550123@[local_ip]:[local_port];user=phone>;tag=[pid]c[call_number]
To: <sip:[service]@[remote_ip]:[remote_port];user=phone>[peer_tag_param]
Call-ID: [call_id]
CSeq: 1 ACK
Content-Length: 0

]]>
  </send>
  <pause/>
  <send retrans="500">
    <![CDATA[
BYE [next_url] SIP/2.0
Via: SIP/2.0/[transport] [local_ip]:[local_port];branch=[branch]
[routes]
Max-Forwards: 70
From: "QA" <sip:+14155550123@[local_ip]:[local_port];user=phone>;tag=[pid]c[call_number]
To: <sip:[service]@[remote_ip]:[remote_port];user=phone>[peer_tag_param]
Call-ID: [call_id]
CSeq: 2 BYE
Content-Length: 0

]]>
  </send>
  <!-- The edge sends 100 Trying if the gateway is slow to respond (RFC 4320, section 4.1). -->
  <recv response="100" optional="true"/>
  <recv response="200"/>
  <Reference variables="contact,routed"/>
</scenario>
