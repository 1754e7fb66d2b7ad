<?xml version="1.0" encoding="UTF-8" standalone="yes"?>
<!--
  The encoding of a record. The journal and the replication stream use exactly the same bytes.
  A record consists of an 8-byte message header, a fixed block and a payload. The checksum is a CRC-32C
  (RFC 3720) of all bytes after the checksum field. The header is validated by its values instead.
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
      <validValue name="OPERATION" description="An operation from a client.">1</validValue>
      <validValue name="EPOCH_START" description="The first record of an epoch. The payload is EpochStart. From rules version 11, the loss epoch (int64) follows if committed records may have been lost since the previous record.">2</validValue>
      <validValue name="ADMIT" description="From this record on, commits also wait for the joining replica. The payload is Admit.">3</validValue>
      <validValue name="CANCEL_ADMIT" description="Cancels an ADMIT record. The payload is Admit.">4</validValue>
      <validValue name="SESSION_OPEN" description="Opens a client's session. The payload is SessionOpened. From rules version 10, a remote client's session window (int32) follows.">5</validValue>
      <validValue name="SESSION_CLOSE" description="Closes a client's session. From rules version 8, one byte of payload gives the primary's reason: 1 for a timeout, 2 for lost history.">6</validValue>
      <validValue name="TIMER" description="Fires a timer. clientSequence is the timer's correlation id. There is no payload.">7</validValue>
      <validValue name="RULES" description="Changes the rules version for all later records. The payload is Rules. From rules version 10, clientSequence is the session window, or 0. From rules version 11, sessionId is the loss epoch if the whole earlier history may have been lost, or else 0.">8</validValue>
      <validValue name="OUTPUT" description="An output of the service. It occurs only in an output log. The payload begins with Output.">9</validValue>
      <validValue name="QUERY" description="A read-only query. clientSequence is the query's number. The payload begins with Query.">10</validValue>
      <validValue name="SESSION_NAME" description="Opens, resumes or releases a session's durable name. The payload is NameRequest, and clientSequence is the request's lastApplied.">11</validValue>
      <validValue name="LINK_MOVE" description="From rules version 9: an operator moves a link's position. The payload is LinkMove, and clientSequence is the number after which the link continues.">12</validValue>
    </enum>
    <enum name="NameAction" encodingType="uint8">
      <validValue name="OPEN" description="Replaces the given generation of the name.">1</validValue>
      <validValue name="RESUME" description="Makes lastApplied + 1 the session's next operation.">2</validValue>
      <validValue name="RELEASE" description="Deletes the name.">3</validValue>
    </enum>
    <enum name="NameResult" encodingType="uint8">
      <validValue name="OPENED">1</validValue>
      <validValue name="RESUMED">2</validValue>
      <validValue name="RELEASED">3</validValue>
      <validValue name="OTHER_GENERATION" description="Nothing changed. The reply contains the current generation.">4</validValue>
      <validValue name="FENCED" description="Another session has opened the name.">5</validValue>
      <validValue name="REFUSED" description="Nothing changed. The reply contains the reason.">6</validValue>
    </enum>
  </types>

  <sbe:message name="Record" id="1" description="A sequenced operation, or one of Hotpair's internal records.">
    <field name="checksum" id="1" type="uint32"/>
    <field name="kind" id="2" type="RecordKind"/>
    <field name="flags" id="3" type="uint8"/>
    <field name="reserved" id="4" type="uint16"/>
    <field name="epoch" id="5" type="int64"/>
    <field name="sequence" id="6" type="int64"/>
    <field name="timestampNs" id="7" type="int64" description="Nanoseconds since 1970-01-01T00:00Z by the primary's clock. Timestamps never decrease."/>
    <field name="sessionId" id="8" type="int64"/>
    <field name="clientSequence" id="9" type="int64"/>
    <data name="payload" id="10" type="bytes"/>
  </sbe:message>

  <sbe:message name="EpochStart" id="2">
    <field name="version" id="1" type="int64" description="The version of the view that began the epoch."/>
    <field name="previousEpoch" id="2" type="int64" description="The epoch of the previous record, or 0 for the first record."/>
    <field name="primaryIncarnation" id="3" type="int64"/>
    <field name="primaryId" id="4" type="int32"/>
    <field name="isForced" id="5" type="uint8" description="1 after a forced promotion. Records that the new primary did not have may be lost."/>
  </sbe:message>

  <sbe:message name="Admit" id="3" description="The payload of ADMIT and CANCEL_ADMIT.">
    <field name="version" id="1" type="int64" description="The version of the view in which the record was sequenced."/>
    <field name="incarnation" id="2" type="int64"/>
    <field name="nodeId" id="3" type="int32"/>
  </sbe:message>

  <sbe:message name="SessionOpened" id="4">
    <field name="responseStreamId" id="1" type="int32"/>
    <data name="responseChannel" id="2" type="asciiBytes"/>
  </sbe:message>

  <sbe:message name="Rules" id="5" description="The payload of RULES. Both versions are 1 until the first such record. From Hotpair's rules version 8, the rest of the payload is the last 160 characters of the service's name, in UTF-8.">
    <field name="hotpair" id="1" type="int32" description="The version of Hotpair's rules."/>
    <field name="service" id="2" type="int32" description="The service version."/>
    <field name="formerHotpair" id="3" type="int32" description="This field and the next hold the versions that applied before this record."/>
    <field name="formerService" id="4" type="int32"/>
  </sbe:message>

  <sbe:message name="Output" id="6" description="The start of an OUTPUT payload, followed by the output's bytes. The record's sequence is the position in the node's output log. Its sessionId is -n for public stream n, or else the owner id. Its clientSequence is the output's number within the stream.">
    <field name="madeBy" id="1" type="int64" description="The sequence number of the journal record that produced the output."/>
    <field name="previousEpoch" id="2" type="int64" description="The epoch of the stream's previous output."/>
    <field name="previous" id="3" type="int64" description="The log position of the stream's previous output, or 0 for none."/>
    <field name="mark" id="4" type="int64" description="The log position of the stream's most recent earlier output whose number is a multiple of 1024, or 0 for none."/>
  </sbe:message>

  <sbe:message name="Query" id="7" description="The start of a QUERY payload, followed by the query's bytes.">
    <field name="atLeast" id="1" type="int64" description="The sequence number that the state must have reached. It is always 0 in a journal."/>
    <field name="isAgain" id="2" type="uint8" description="1 for a retry after a timeout, which any node should answer."/>
  </sbe:message>

  <sbe:message name="NameRequest" id="8" description="The payload of a SESSION_NAME record and of a SessionName message (wire.xml).">
    <field name="generation" id="1" type="int64" description="The generation that OPEN replaces, or 0 if the name should not exist yet."/>
    <field name="holderId" id="2" type="int64" description="Identifies the client process across its sessions."/>
    <field name="lastApplied" id="3" type="int64" description="0 unless the action is RESUME."/>
    <field name="action" id="4" type="NameAction"/>
    <data name="name" id="10" type="asciiBytes"/>
  </sbe:message>

  <sbe:message name="NameReply" id="9" description="The payload of an Answer with the status SESSION_NAME. It is never journaled.">
    <field name="generation" id="1" type="int64" description="The name's current generation, or 0 if the name does not exist."/>
    <field name="holderId" id="2" type="int64"/>
    <field name="lastApplied" id="3" type="int64"/>
    <field name="result" id="4" type="NameResult"/>
    <data name="reason" id="10" type="asciiBytes"/>
  </sbe:message>

  <sbe:message name="LinkMove" id="10" description="The payload of LINK_MOVE.">
    <field name="epoch" id="1" type="int64" description="The epoch of the output after which the link continues, or 0 if it is unknown."/>
    <field name="clusterId" id="2" type="int64" description="The source's cluster."/>
    <field name="formerNumber" id="3" type="int64" description="The number of the link's last output before this record."/>
  </sbe:message>
</sbe:messageSchema>
