<?xml version="1.0" encoding="UTF-8" standalone="yes"?>
<!--
  The record as it is journaled and as it travels between nodes, byte for byte the same.
  The frame is: message header (8 bytes), block, payload. The checksum is CRC-32C (RFC 3720) over
  everything behind the checksum field, to the end of the payload; the header is checked by value.
-->
<sbe:messageSchema xmlns:sbe="http://fixprotocol.io/2016/sbe"
                   package="io.hotpair.journal.sbe"
                   id="101"
                   version="1"
                   semanticVersion="1.0"
                   byteOrder="littleEndian">
  <types>
    <composite name="messageHeader">
      <type name="blockLength" primitiveType="uint16"/>
      <type name="templateId" primitiveType="uint16"/>
      <type name="schemaId" primitiveType="uint16"/>
      <type name="version" primitiveType="uint16"/>
    </composite>
    <composite name="bytes">
      <type name="length" primitiveType="uint32" maxValue="16777216"/>
      <type name="varData" primitiveType="uint8" length="0"/>
    </composite>
    <composite name="asciiBytes">
      <type name="length" primitiveType="uint32" maxValue="65536"/>
      <type name="varData" primitiveType="uint8" length="0" characterEncoding="US-ASCII"/>
    </composite>
    <enum name="RecordKind" encodingType="uint8">
      <validValue name="OPERATION" description="bytes that a client offered">1</validValue>
      <validValue name="EPOCH_START" description="the first record of an epoch; payload EpochStart">2</validValue>
      <validValue name="ADMIT" description="from here on nothing commits without the newcomer; payload Admit">3</validValue>
      <validValue name="CANCEL_ADMIT" description="takes an Admit back; payload Admit">4</validValue>
      <validValue name="SESSION_OPEN" description="a client's session begins; payload SessionOpened">5</validValue>
      <validValue name="SESSION_CLOSE" description="a client's session ends; no payload">6</validValue>
      <validValue name="TIMER" description="a timer fires; clientSequence is its correlation id; no payload">7</validValue>
      <validValue name="RULES" description="from here on records are applied by other rules; payload Rules">8</validValue>
      <validValue name="OUTPUT" description="what a service said unasked; only in an output log, see Output">9</validValue>
      <validValue name="QUERY" description="a question that changes nothing, whose clientSequence is its number; payload Query">10</validValue>
      <validValue name="SESSION_NAME" description="a session opens, resumes or releases its durable name; payload NameRequest; clientSequence is the request's lastApplied">11</validValue>
    </enum>
    <enum name="NameAction" encodingType="uint8">
      <validValue name="OPEN" description="replace the given generation of the name">1</validValue>
      <validValue name="RESUME" description="the session's next operation is lastApplied + 1">2</validValue>
      <validValue name="RELEASE" description="forget the name">3</validValue>
    </enum>
    <enum name="NameResult" encodingType="uint8">
      <validValue name="OPENED">1</validValue>
      <validValue name="RESUMED">2</validValue>
      <validValue name="RELEASED">3</validValue>
      <validValue name="OTHER_GENERATION" description="nothing changed; the reply has the current generation">4</validValue>
      <validValue name="FENCED" description="another session has opened the name">5</validValue>
      <validValue name="REFUSED" description="nothing changed; the reply has the reason">6</validValue>
    </enum>
  </types>

  <sbe:message name="Record" id="1" description="an operation once sequenced, or one of Hotpair's own">
    <field name="checksum" id="1" type="uint32"/>
    <field name="kind" id="2" type="RecordKind"/>
    <field name="flags" id="3" type="uint8"/>
    <field name="reserved" id="4" type="uint16"/>
    <field name="epoch" id="5" type="int64"/>
    <field name="sequence" id="6" type="int64"/>
    <field name="timestampNs" id="7" type="int64" description="nanoseconds since 1970-01-01T00:00Z by the primary's clock; never decreases"/>
    <field name="sessionId" id="8" type="int64"/>
    <field name="clientSequence" id="9" type="int64"/>
    <data name="payload" id="10" type="bytes"/>
  </sbe:message>

  <sbe:message name="EpochStart" id="2">
    <field name="version" id="1" type="int64" description="of the view that began the epoch"/>
    <field name="previousEpoch" id="2" type="int64" description="epoch of the record before this one; 0 at the beginning"/>
    <field name="primaryIncarnation" id="3" type="int64"/>
    <field name="primaryId" id="4" type="int32"/>
    <field name="isForced" id="5" type="uint8" description="1 if an operator forced the primary: what it did not hold may be lost"/>
  </sbe:message>

  <sbe:message name="Admit" id="3" description="payload of ADMIT and CANCEL_ADMIT">
    <field name="version" id="1" type="int64" description="of the view in which it was sequenced"/>
    <field name="incarnation" id="2" type="int64"/>
    <field name="nodeId" id="3" type="int32"/>
  </sbe:message>

  <sbe:message name="SessionOpened" id="4">
    <field name="responseStreamId" id="1" type="int32"/>
    <data name="responseChannel" id="2" type="asciiBytes"/>
  </sbe:message>

  <sbe:message name="Rules" id="5" description="versions; without such a record all are 1">
    <field name="hotpair" id="1" type="int32" description="of Hotpair's rules"/>
    <field name="service" id="2" type="int32" description="of the service's rules"/>
    <field name="formerHotpair" id="3" type="int32" description="in force before this record"/>
    <field name="formerService" id="4" type="int32"/>
  </sbe:message>

  <sbe:message name="Output" id="6" description="payload of OUTPUT, before what was said. The record's sequence numbers all outputs of a node; its sessionId is the stream: -n for public stream n, else the owner; its clientSequence is the number within the stream. Pointers are sequences of the output log, 0 for none">
    <field name="madeBy" id="1" type="int64" description="sequence of the journal's record whose application said it"/>
    <field name="previousEpoch" id="2" type="int64" description="of the number before it in its stream"/>
    <field name="previous" id="3" type="int64" description="where the number before it is"/>
    <field name="mark" id="4" type="int64" description="where the last number before it is that is a multiple of 1024"/>
  </sbe:message>

  <sbe:message name="Query" id="7" description="payload of QUERY, before the question">
    <field name="atLeast" id="1" type="int64" description="sequence that the state must have reached; 0 in a journal"/>
    <field name="isAgain" id="2" type="uint8" description="1 if nobody has answered in time, so that any node is to"/>
  </sbe:message>

  <sbe:message name="NameRequest" id="8" description="payload of SESSION_NAME, and of the wire's SessionName">
    <field name="generation" id="1" type="int64" description="that OPEN replaces; 0 if the name should not exist"/>
    <field name="holderId" id="2" type="int64" description="identifies the client process across its sessions"/>
    <field name="lastApplied" id="3" type="int64" description="0 unless the action is RESUME"/>
    <field name="action" id="4" type="NameAction"/>
    <data name="name" id="10" type="asciiBytes"/>
  </sbe:message>

  <sbe:message name="NameReply" id="9" description="payload of an Answer with the status SESSION_NAME; never journaled">
    <field name="generation" id="1" type="int64" description="the sequence of the record that last opened the name; 0 if there is no such name"/>
    <field name="holderId" id="2" type="int64"/>
    <field name="lastApplied" id="3" type="int64"/>
    <field name="result" id="4" type="NameResult"/>
    <data name="reason" id="10" type="asciiBytes"/>
  </sbe:message>
</sbe:messageSchema>
