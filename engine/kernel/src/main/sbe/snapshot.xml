<?xml version="1.0" encoding="UTF-8" standalone="yes"?>
<!--
  A snapshot file contains the replicated state after one record. The file is a series of frames:
    length (int32) | kind (int32) | CRC-32C of length, kind and body (int32) | body

  There are three kinds of frame:
    1  SnapshotHeader, the first frame.
    2  The state, in this order: each SessionState with its ReplyStates, TimerStates,
       ClosedSessions, each NameState with its ReplyStates, LostNames, EndingSessions, OutputStreams,
       LossEpoch, StateEnd, and then the frames that the service wrote.
    3  SnapshotEnd, the last frame. Nothing may follow it.

  Equal states produce equal bytes, because nothing in the file depends on the node or the clock.
  A file has the version of this schema. A reader accepts older versions and rejects newer ones.
-->
<sbe:messageSchema xmlns:sbe="http://fixprotocol.io/2016/sbe"
                   package="io.hotpair.engine.kernel.state.sbe"
                   id="105"
                   version="3"
                   semanticVersion="3.0"
                   byteOrder="littleEndian">
  <types>
    <composite name="messageHeader">
      <type name="blockLength" primitiveType="uint16"/>
      <type name="templateId" primitiveType="uint16"/>
      <type name="schemaId" primitiveType="uint16"/>
      <type name="version" primitiveType="uint16"/>
    </composite>
    <composite name="groupSizeEncoding">
      <type name="blockLength" primitiveType="uint16"/>
      <type name="numInGroup" primitiveType="uint16"/>
    </composite>
    <composite name="bytes">
      <type name="length" primitiveType="uint32" maxValue="16777216"/>
      <type name="varData" primitiveType="uint8" length="0"/>
    </composite>
    <composite name="text">
      <type name="length" primitiveType="uint32" maxValue="65536"/>
      <type name="varData" primitiveType="uint8" length="0" characterEncoding="UTF-8"/>
    </composite>
  </types>

  <sbe:message name="SnapshotHeader" id="1">
    <field name="sequence" id="1" type="int64" description="sequence number of the last record that the snapshot covers"/>
    <field name="epoch" id="2" type="int64" description="epoch of that record"/>
    <field name="timestampNs" id="3" type="int64" description="timestamp of that record"/>
    <field name="digest" id="4" type="int64" description="digest of the state and of all answers"/>
    <group name="epochs" id="20" dimensionType="groupSizeEncoding">
      <field name="firstEpoch" id="21" type="int64"/>
      <field name="firstSequence" id="22" type="int64"/>
    </group>
    <data name="cluster" id="30" type="text"/>
    <data name="service" id="31" type="text"/>
  </sbe:message>

  <sbe:message name="SessionState" id="2" description="sessions come in ascending order of their ids">
    <field name="sessionId" id="1" type="int64"/>
    <field name="lastClientSequence" id="2" type="int64"/>
    <field name="responseStreamId" id="3" type="int32"/>
    <field name="replies" id="4" type="int32" description="number of ReplyStates that follow"/>
    <data name="responseChannel" id="5" type="text"/>
  </sbe:message>

  <sbe:message name="ReplyState" id="3" description="in ascending order of client sequences">
    <field name="clientSequence" id="1" type="int64"/>
    <field name="sequence" id="2" type="int64"/>
    <field name="isRefusal" id="4" type="uint8" sinceVersion="2" description="1 if the answer field contains the reason why the answer is unavailable"/>
    <data name="answer" id="3" type="bytes"/>
  </sbe:message>

  <sbe:message name="TimerState" id="4" description="in ascending order of correlation ids">
    <field name="correlationId" id="1" type="int64"/>
    <field name="deadlineNs" id="2" type="int64"/>
  </sbe:message>

  <sbe:message name="StateEnd" id="5" description="the service's own frames follow">
    <field name="outputDigest" id="1" type="int64"/>
    <field name="sessions" id="2" type="int32"/>
    <field name="timers" id="3" type="int32"/>
    <field name="hotpairRules" id="4" type="int32" sinceVersion="2" description="active rules versions; 1 in older snapshots"/>
    <field name="serviceRules" id="5" type="int32" sinceVersion="2"/>
  </sbe:message>

  <sbe:message name="SnapshotEnd" id="6">
    <field name="frames" id="1" type="int64" description="number of frames before this one"/>
    <field name="checksum" id="2" type="uint32" description="CRC-32C over the headers of those frames"/>
  </sbe:message>

  <sbe:message name="ClosedSessions" id="7" sinceVersion="2" description="ended sessions of remote clients, in the order in which they ended">
    <group name="sessions" id="20" dimensionType="groupSizeEncoding">
      <field name="closedId" id="21" type="int64"/>
    </group>
  </sbe:message>

  <sbe:message name="OutputStreams" id="8" sinceVersion="3" description="the last output of each stream, in ascending order of streams">
    <group name="streams" id="20" dimensionType="groupSizeEncoding">
      <field name="streamId" id="21" type="int64" description="-n for public stream n, otherwise the owner id"/>
      <field name="number" id="22" type="int64"/>
      <field name="outputEpoch" id="23" type="int64"/>
      <field name="position" id="24" type="int64" description="position in the output log"/>
      <field name="mark" id="25" type="int64" description="position of the last output whose number is a multiple of 1024, or 0"/>
    </group>
  </sbe:message>

  <!-- The next two messages occur only under Hotpair's rules 6 and later, so nodes of mixed releases can exchange snapshots. -->
  <sbe:message name="NameState" id="9" description="a session name; in ascending order of names">
    <field name="generation" id="1" type="int64"/>
    <field name="holderId" id="2" type="int64"/>
    <field name="sessionId" id="3" type="int64" description="id of the name's open session, or 0"/>
    <field name="lastClientSequence" id="4" type="int64"/>
    <field name="replies" id="5" type="int32" description="number of ReplyStates that follow"/>
    <data name="name" id="10" type="text"/>
    <data name="clientKey" id="11" type="text" description="the client key that owns the session name; empty for the cluster's key"/>
  </sbe:message>

  <sbe:message name="LostName" id="10" description="an open session that was fenced or has released its name; in ascending order of ids">
    <field name="sessionId" id="1" type="int64"/>
    <field name="isReleased" id="2" type="uint8"/>
  </sbe:message>

  <sbe:message name="LastGeneration" id="11" description="occurs once a name has been opened under Hotpair's rules 7 or later">
    <field name="generation" id="1" type="int64" description="the highest generation of any name, including released names"/>
  </sbe:message>

  <sbe:message name="LinkBinding" id="12" description="follows the state of a link's session; only under Hotpair's rules 7 or later">
    <field name="sessionId" id="1" type="int64"/>
    <field name="clusterId" id="2" type="int64" description="the cluster whose outputs the link delivers"/>
  </sbe:message>

  <sbe:message name="FirstGeneration" id="13" description="follows the replies of a name that was created under Hotpair's rules 7 or later">
    <field name="generation" id="1" type="int64" description="the generation with which the name was created"/>
  </sbe:message>

  <sbe:message name="NameChecksums" id="14" description="follows the replies of a name that has applied operations under Hotpair's rules 8 or later">
    <field name="firstClientSequence" id="1" type="int64"/>
    <data name="checksums" id="10" type="bytes" description="the CRC-32 (uint32) of each operation from that client sequence on"/>
  </sbe:message>

  <sbe:message name="EndingSession" id="15" description="an open session that has lost its name or that the service has closed; only under Hotpair's rules 8 or later; in ascending order of ids">
    <field name="sessionId" id="1" type="int64"/>
    <field name="isClosedByService" id="2" type="uint8"/>
    <data name="name" id="10" type="text" description="the name that the session has or had"/>
  </sbe:message>

  <sbe:message name="SessionWindow" id="16" description="the window of the following sessions and names, until the next such frame; only under Hotpair's rules 10 or later">
    <field name="window" id="1" type="int32"/>
  </sbe:message>

  <sbe:message name="LossEpoch" id="17" description="only under Hotpair's rules 11 or later; after a loss under rules 12, a frame for the previous loss epoch comes first">
    <field name="epoch" id="1" type="int64" description="the last reported loss epoch, or else the epoch in which those rules took effect"/>
  </sbe:message>

  <sbe:message name="ReplacedRange" id="18" description="only under Hotpair's rules 12 or later; one for each accepted replay, oldest first">
    <field name="first" id="1" type="int64" description="the first record whose outputs are not served"/>
    <field name="last" id="2" type="int64"/>
  </sbe:message>

  <sbe:message name="NameMarks" id="19" description="only under Hotpair's rules 12 or later; follows the replies of a name that has had half a window of operations">
    <field name="olderNs" id="1" type="int64" description="a time by which all operations before the last window were applied, or 0"/>
    <field name="newerNs" id="2" type="int64" description="the timestamp of the next field's operation"/>
    <field name="newerClientSequence" id="3" type="int64"/>
  </sbe:message>
</sbe:messageSchema>
