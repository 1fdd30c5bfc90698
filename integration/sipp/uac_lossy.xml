<?xml version="1.0" encoding="UTF-8"?>
<!-- A caller on a lossy link. It matches responses to their transactions, does not need provisional
     responses, and acknowledges every copy of the 200. Without -default_behaviors, SIPp aborts a
     call on a message that arrives out of order.

     Run:       sipp 127.0.0.1:5060 -sf integration/sipp/uac_lossy.xml -i 127.0.0.1 -s +12025550100 -lost 25 -default_behaviors none -d 2000 -m 600 -r 30
     Gateway:   sipp -sf integration/sipp/uas_lossy.xml -i 127.0.0.1 -p 5070 -lost 25 -default_behaviors none -->
<scenario name="uac_lossy">
  <send retrans="500" start_txn="invite">
    <![CDATA[
INVITE sip:[service]@[remote_ip]:[remote_port] SIP/2.0
Via: SIP/2.0/[transport] [local_ip]:[local_port];branch=[branch]
Max-Forwards: 70
From: <sip:+14155550123@[local_ip]:[local_port]>;tag=[pid]c[call_number]
To: <sip:[service]@[remote_ip]:[remote_port]>
Call-ID: [call_id]
CSeq: 1 INVITE
Contact: <sip:+14155550123@[local_ip]:[local_port]>
Content-Length: 0

]]>
  </send>
  <recv response="100" optional="true" response_txn="invite"/>
  <recv response="200" rrs="true" response_txn="invite"/>
  <send ack_txn="invite">
    <![CDATA[
ACK [next_url] SIP/2.0
Via: SIP/2.0/[transport] [local_ip]:[local_port];branch=[branch]
[routes]
Max-Forwards: 70
From: <sip:+14155550123@[local_ip]:[local_port]>;tag=[pid]c[call_number]
To: <sip:[service]@[remote_ip]:[remote_port]>[peer_tag_param]
Call-ID: [call_id]
CSeq: 1 ACK
Content-Length: 0

]]>
  </send>
  <pause/>
  <send retrans="500" start_txn="bye">
    <![CDATA[
BYE [next_url] SIP/2.0
Via: SIP/2.0/[transport] [local_ip]:[local_port];branch=[branch]
[routes]
Max-Forwards: 70
From: <sip:+14155550123@[local_ip]:[local_port]>;tag=[pid]c[call_number]
To: <sip:[service]@[remote_ip]:[remote_port]>[peer_tag_param]
Call-ID: [call_id]
CSeq: 2 BYE
Content-Length: 0

]]>
  </send>
  <recv response="200" response_txn="bye"/>
</scenario>
