<?xml version="1.0" encoding="UTF-8"?>
<!-- A gateway on a lossy link; see uac_lossy.xml. It repeats its 200 until an ACK or a BYE arrives,
     and answers every copy of the BYE. -->
<scenario name="uas_lossy">
  <recv request="INVITE"/>
  <send retrans="500">
    <![CDATA[
SIP/2.0 200 OK
[last_Via:]
[last_Record-Route:]
[last_From:]
[last_To:];tag=[pid]s[call_number]
[last_Call-ID:]
[last_CSeq:]
Contact: <sip:gw@[local_ip]:[local_port]>
Content-Length: 0

]]>
  </send>
  <recv request="ACK" optional="true"/>
  <recv request="BYE"/>
  <send>
    <![CDATA[
SIP/2.0 200 OK
[last_Via:]
[last_From:]
[last_To:]
[last_Call-ID:]
[last_CSeq:]
Content-Length: 0

]]>
  </send>
  <timewait milliseconds="32000"/>
</scenario>
