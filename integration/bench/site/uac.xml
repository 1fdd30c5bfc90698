<?xml version="1.0" encoding="UTF-8"?>
<!-- A call of the bench: 100, 180 and 200 in that order, anything else is a failed call; held for -d
     milliseconds and hung up by the caller. Of -inf, field0 is the called number, field1 the gateway
     that its holder has, field2 the caller; fields 3 to 5 vary the sizes of the messages.
     A call that another gateway answers is counted as
     misrouted, and goes on. -->
<scenario name="bench_uac">
  <send retrans="500">
    <![CDATA[
INVITE sip:[field0]@[remote_ip]:[remote_port];user=phone SIP/2.0
Via: SIP/2.0/[transport] [local_ip]:[local_port];branch=[branch]
Max-Forwards: 70
From: "[field3]" <sip:[field2]@[local_ip]:[local_port];user=phone>;tag=[field4][pid]c[call_number]
To: <sip:[field0]@[remote_ip]:[remote_port];user=phone>
Call-ID: [call_id]
CSeq: 1 INVITE
Contact: <sip:[field2]@[local_ip]:[local_port];transport=[transport]>
Allow: INVITE, ACK, CANCEL, BYE, OPTIONS, UPDATE, PRACK, INFO, REFER, NOTIFY
Supported: 100rel, timer
User-Agent: sipp-bench
Content-Type: application/sdp
Content-Length: [len]

v=0
o=qa [field5] 1 IN IP[media_ip_type] [media_ip]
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
  <recv response="200" rrs="true">
    <action>
      <ereg regexp="gw=([a-z]+)" search_in="hdr" header="Contact:" check_it="true" assign_to="all,gateway"/>
      <assignstr assign_to="holder" value="[field1]"/>
      <strcmp assign_to="difference" variable="gateway" variable2="holder"/>
      <test assign_to="right" variable="difference" compare="equal" value="0"/>
    </action>
  </recv>
  <nop next="routed" test="right"/>
  <nop counter="misrouted"/>
  <label id="routed"/>
  <send>
    <![CDATA[
ACK [next_url] SIP/2.0
Via: SIP/2.0/[transport] [local_ip]:[local_port];branch=[branch]
[routes]
Max-Forwards: 70
From: "[field3]" <sip:[field2]@[local_ip]:[local_port];user=phone>;tag=[field4][pid]c[call_number]
To: <sip:[field0]@[remote_ip]:[remote_port];user=phone>[peer_tag_param]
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
From: "[field3]" <sip:[field2]@[local_ip]:[local_port];user=phone>;tag=[field4][pid]c[call_number]
To: <sip:[field0]@[remote_ip]:[remote_port];user=phone>[peer_tag_param]
Call-ID: [call_id]
CSeq: 2 BYE
Content-Length: 0

]]>
  </send>
  <recv response="200"/>
  <Reference variables="all"/>
</scenario>
