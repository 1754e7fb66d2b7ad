<?xml version="1.0" encoding="UTF-8" standalone="yes"?>
<!--
  The messages between nodes, watchdogs and clients. Records are not defined here: they are sent in
  the journal's encoding (record.xml).
  Every frame begins with the message header. A frame is rejected and counted if it belongs to another
  schema, or if its length is wrong for its version.
  A new version may append fields (sinceVersion) and add messages, so that builds of adjacent versions
  understand each other. The stored VIEW file is a View message, so its sinceVersion attributes stay.
  Message ids are multiples of 257, so that one corrupt byte never turns one message into another.
-->
<sbe:messageSchema xmlns:sbe="http://fixprotocol.io/2016/sbe"
                   package="io.hotpair.transport.sbe"
                   id="102"
                   version="11"
                   semanticVersion="11.0"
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
    <composite name="asciiBytes">
      <type name="length" primitiveType="uint32" maxValue="65536"/>
      <type name="varData" primitiveType="uint8" length="0" characterEncoding="US-ASCII"/>
    </composite>
    <composite name="utf8Bytes">
      <type name="length" primitiveType="uint32" maxValue="65536"/>
      <type name="varData" primitiveType="uint8" length="0" characterEncoding="UTF-8"/>
    </composite>
    <type name="timelineIds" primitiveType="int64" length="8" description="A timeline's id, and then the ids of its nearest ancestors. Unused entries are 0, and so is the root timeline."/>
    <enum name="WireRole" encodingType="uint8">
      <validValue name="RECOVERING">1</validValue>
      <validValue name="CATCHING_UP">2</validValue>
      <validValue name="HOT">3</validValue>
      <validValue name="PRIMARY">4</validValue>
      <validValue name="OBSERVER">5</validValue>
    </enum>
    <enum name="AnswerStatus" encodingType="uint8">
      <validValue name="OK" description="The service's response to an operation.">1</validValue>
      <validValue name="REPEAT" description="The original response, sent again for a retried operation.">2</validValue>
      <validValue name="SESSION_OPENED" description="The session exists on this node. With sequence 1, the primary reports that it is working off a backlog.">3</validValue>
      <validValue name="SESSION_CLOSED" description="The session was closed or has timed out. If the service has closed it, the payload says so in UTF-8.">4</validValue>
      <validValue name="SESSION_UNKNOWN" description="The primary has no such session.">5</validValue>
      <validValue name="SESSION_REFUSED" description="There are too many sessions, or the id is in use with another channel.">6</validValue>
      <validValue name="NO_ANSWER" description="The operation was applied, but its response is not available. The payload is the reason in UTF-8.">7</validValue>
      <validValue name="TAKES_NOTHING" description="The primary has paused intake. Sent for an open or a requested session. The payload is the reason in UTF-8. With sequence 1, the requested session only waits behind a backlog.">8</validValue>
      <validValue name="OUTPUT" description="An output for a subscriber. The payload is a record of the output log, and sessionId is the subscriber's id.">9</validValue>
      <validValue name="OUTPUTS_UP_TO" description="Sent to a subscriber. clientSequence is the number of the stream's last output. sequence is the rules version.">10</validValue>
      <validValue name="OUTPUTS_GONE" description="Sent to a subscriber. clientSequence is the number of the oldest output that this node retains. sequence is the epoch of the output before it.">11</validValue>
      <validValue name="OUTPUTS_REFUSED" description="The subscription is refused. The payload is the reason in UTF-8. clientSequence is the first output that is known to differ, or 0.">12</validValue>
      <validValue name="QUERY_ANSWERED" description="The response to a query. clientSequence is the query's number, and sequence identifies the state that was read.">13</validValue>
      <validValue name="QUERY_REFUSED" description="The query is refused. The payload is the reason in UTF-8. With clientSequence 0, a node of a cluster with sites announces its timeline instead: the payload is a timelineIds, and sequence is the last record before that timeline.">14</validValue>
      <validValue name="SESSION_NAME" sinceVersion="5" description="The response to SessionName, or to a fenced session. The payload is a NameReply (record.xml). clientSequence is the name's first generation, or 0 if that is unknown.">15</validValue>
      <validValue name="OUTPUT_PACK" sinceVersion="5" description="Consecutive outputs for a subscriber. The payload is an output pack (docs/internals/formats.md).">16</validValue>
      <validValue name="CHECKSUMS" sinceVersion="7" description="The response to an Offer with the number -1. The payload is the CRC-32 (uint32) of each of the name's latest operations, from clientSequence on.">17</validValue>
      <validValue name="QUERY_POSITION" sinceVersion="8" description="Like QUERY_ANSWERED, for a PositionQuery. The response is followed by the number and the epoch (int64 each) of the last output that the state had published.">18</validValue>
      <validValue name="SKIPPED" sinceVersion="11" description="An operator has skipped the operation. Only in exactStatus, with NO_ANSWER.">19</validValue>
      <validValue name="NAME_TIME" sinceVersion="11" description="Precedes SESSION_NAME. sequence is a timestamp by which the name's operations before the last window were applied. Only in exactStatus, with QUERY_REFUSED for the number 0.">20</validValue>
    </enum>
  </types>

  <sbe:message name="Heartbeat" id="257" description="Node to all processes: reports the node's state.">
    <field name="nodeId" id="1" type="int32"/>
    <field name="role" id="2" type="WireRole"/>
    <field name="incarnation" id="3" type="int64"/>
    <field name="version" id="4" type="int64" description="The version of the node's installed view, or 0 for none."/>
    <field name="epoch" id="5" type="int64" description="The epoch of the installed view."/>
    <field name="lastEpoch" id="6" type="int64" description="The epoch of the record in the held field."/>
    <field name="held" id="7" type="int64" description="The last record in the node's journal that is as durable as its mode requires."/>
    <field name="committed" id="8" type="int64" description="The highest sequence number that the node knows to be committed."/>
    <field name="applied" id="9" type="int64"/>
    <field name="digestSequence" id="10" type="int64" description="The record at which the digest was taken, or 0 if there is no digest yet."/>
    <field name="digest" id="11" type="int64"/>
    <field name="timestampNs" id="12" type="int64" description="The sender's monotonic clock."/>
    <field name="watchdogSilentNs" id="13" type="int64" description="The time since the node last received a message from the watchdog."/>
    <field name="beat" id="14" type="int64" description="The number of this heartbeat within the incarnation, starting at 1."/>
    <field name="registerId" id="15" type="int64" description="The register that the node follows, or 0 for none."/>
    <field name="committedEpoch" id="16" type="int64" description="The epoch of the record in the committed field."/>
    <field name="forcedEpoch" id="17" type="int64" description="The epoch of the record in the forced field."/>
    <field name="forced" id="18" type="int64" description="The last record that is both committed and fsynced on this node."/>
    <field name="ownVersion" id="19" type="int64" description="The version of the last view that the node has stored on disk."/>
    <field name="hotpairRules" id="20" type="int32" description="The highest version of Hotpair's rules that the node can apply."/>
    <field name="serviceRules" id="21" type="int32" description="The highest service version that the node can apply."/>
    <field name="hostTimeNs" id="22" type="int64" description="The sender's wall clock, since 1970-01-01T00:00Z."/>
    <field name="timeline" id="40" type="timelineIds" sinceVersion="6" description="The timeline of the node's stored view."/>
    <field name="probe" id="41" type="int64" presence="optional" sinceVersion="6" description="The token of the last full-size probe that the node has received, or 0 for none."/>
    <field name="probationMs" id="42" type="int32" presence="optional" sinceVersion="6" description="How long the node must keep up before it is admitted."/>
    <field name="receivedBytes" id="43" type="int32" presence="optional" sinceVersion="6" description="The bytes of records that the node has accepted, modulo 2^31."/>
    <field name="appended" id="44" type="int64" presence="optional" sinceVersion="11" description="The last record in the node's journal, which may still wait for its fsync."/>
    <field name="complete" id="45" type="int64" presence="optional" sinceVersion="11" description="The incarnation of this node that its installed view names, if that process has fsynced all that it acknowledged. Otherwise 0."/>
    <field name="isLeaving" id="46" type="int8" presence="optional" sinceVersion="11" description="1 if the node asks for a view without it, so that it can repair its files."/>
    <field name="restored" id="47" type="int64" presence="optional" sinceVersion="11" description="A number that changes while the node receives or restores a snapshot."/>
    <group name="peers" id="30" dimensionType="groupSizeEncoding">
      <field name="peerId" id="31" type="int32"/>
      <field name="silentNs" id="32" type="int64" description="The time since the sender last received a message from this peer."/>
      <field name="heardBeat" id="33" type="int64" description="The number of the last heartbeat received from this peer, or 0 for none."/>
    </group>
  </sbe:message>

  <sbe:message name="Ack" id="514" description="Node to all processes: the node's journal matches the primary's up to the append position in held.">
    <field name="nodeId" id="1" type="int32"/>
    <field name="incarnation" id="2" type="int64"/>
    <field name="epoch" id="3" type="int64" description="The epoch in which the node aligned its journal with the primary's."/>
    <field name="held" id="4" type="int64"/>
    <field name="committed" id="5" type="int64" description="The highest sequence number that the node knows to be committed."/>
  </sbe:message>

  <sbe:message name="View" id="771" description="Watchdog to one incarnation of one node: announces a view. Other receivers ignore the message.">
    <field name="targetId" id="1" type="int32"/>
    <field name="primaryId" id="2" type="int32" description="The primary's node id, or -1 for none."/>
    <field name="targetIncarnation" id="3" type="int64"/>
    <field name="version" id="4" type="int64"/>
    <field name="epoch" id="5" type="int64"/>
    <field name="timestampNs" id="6" type="int64" description="The watchdog's monotonic clock."/>
    <field name="isForced" id="7" type="uint8" description="1 if this epoch began with a forced promotion."/>
    <field name="registerId" id="8" type="int64" description="The register that issued the view."/>
    <field name="hostTimeNs" id="9" type="int64" description="The watchdog's wall clock, since 1970-01-01T00:00Z."/>
    <field name="edition" id="10" type="int32" description="A non-negative number that changes whenever the register's other metadata changes. The minimum int32 means that the watchdog is shutting down. The minimum plus 1 marks a view that a member has forwarded."/>
    <field name="forcedNodeId" id="11" type="int32" description="The node of the last forced promotion that named no view version, or -1 for none."/>
    <field name="wireVersion" id="12" type="uint16" description="The wire version that the cluster uses."/>
    <field name="timeline" id="40" type="timelineIds" sinceVersion="6" description="The timeline of the view."/>
    <field name="lossEpoch" id="41" type="int64" sinceVersion="6" description="The last epoch that may have begun without some committed records, or 0 for none."/>
    <field name="lossCode" id="42" type="uint8" presence="optional" sinceVersion="11" description="The low six bits are that loss's cause: 0 unknown, 1 power failure, 2 forced promotion, 3 accepted move, 4 accepted replay, 5 rollback, 6 restore. The high two bits are 1 if a loss is unconfirmed, and 2 if the cause is that of a declared loss, which has no epoch yet."/>
    <group name="members" id="20" dimensionType="groupSizeEncoding">
      <field name="memberId" id="21" type="int32"/>
      <field name="incarnation" id="22" type="int64"/>
      <field name="place" id="23" type="uint8" description="The low two bits are 0 for a member, 1 for a member of an earlier view that may still be needed, and 2 for a registered process. Flag 4 means that the volume can be mounted on only one host at a time. Flag 8 means that the storage identity is known. The low bits 3 mark the site state: bits 4 and 5 are 1 for a switch, 2 for its reversal and 3 for a handover, memberId is the primary at the start of the switch, and incarnation is the round trip in nanoseconds."/>
      <field name="machine" id="24" type="int64" description="A hash of the machine id. The boot and address fields are hashes too."/>
      <field name="boot" id="25" type="int64"/>
      <field name="address" id="26" type="int64"/>
      <field name="fileSystem" id="27" type="int64"/>
      <field name="inode" id="28" type="int64"/>
      <field name="volumeId" id="29" type="int64"/>
    </group>
  </sbe:message>

  <sbe:message name="AdmitRequest" id="1028" description="Primary to watchdog: asks to add a joining replica to the view. The replica has appended its Admit record.">
    <field name="nodeId" id="1" type="int32"/>
    <field name="newcomerId" id="2" type="int32"/>
    <field name="incarnation" id="3" type="int64"/>
    <field name="version" id="4" type="int64" description="The version of the primary's current view."/>
    <field name="newcomerIncarnation" id="5" type="int64"/>
  </sbe:message>

  <sbe:message name="AlignRequest" id="1285" description="Replica to primary: asks where the two journals diverge.">
    <field name="nodeId" id="1" type="int32"/>
    <field name="targetId" id="2" type="int32"/>
    <field name="incarnation" id="3" type="int64"/>
    <field name="epoch" id="4" type="int64" description="The epoch that both nodes must be in."/>
    <field name="lastEpoch" id="5" type="int64"/>
    <field name="lastSequence" id="6" type="int64"/>
    <field name="skipIndex" id="20" type="int32" sinceVersion="6" description="The row of the primary's skip table that the replica needs next."/>
  </sbe:message>

  <sbe:message name="AlignReply" id="1542" description="Primary to replica: the response to AlignRequest.">
    <field name="nodeId" id="1" type="int32"/>
    <field name="targetId" id="2" type="int32"/>
    <field name="targetIncarnation" id="3" type="int64"/>
    <field name="epoch" id="4" type="int64" description="The epoch that both nodes must be in."/>
    <field name="askedEpoch" id="5" type="int64" description="The request's lastEpoch."/>
    <field name="askedSequence" id="6" type="int64" description="The request's lastSequence."/>
    <field name="prefixEpoch" id="7" type="int64" description="The primary's highest epoch that does not exceed askedEpoch, or 0 for none."/>
    <field name="prefixEnd" id="8" type="int64" description="The last record of prefixEpoch in the primary's journal."/>
    <field name="firstSequence" id="9" type="int64" description="The oldest record in the primary's journal."/>
    <field name="skipCount" id="20" type="int32" sinceVersion="6" description="The number of rows in the primary's skip table. If negative, the following fields are unused."/>
    <field name="skipIndex" id="21" type="int32" sinceVersion="6" description="The request's skipIndex."/>
    <field name="skipEpoch" id="22" type="int64" sinceVersion="6" description="The epoch in that row, or 0 if there is no such row."/>
    <field name="skipSequence" id="23" type="int64" sinceVersion="6" description="The sequence number in that row. A negative value skips a later call of the record: bits 48 to 62 number the call, and bits 0 to 47 are the sequence number."/>
    <field name="applied" id="24" type="int64" sinceVersion="6" description="The last record that the primary has applied."/>
    <field name="baselineSequence" id="25" type="int64" sinceVersion="6" description="The record up to which skips may exist only in snapshots, or 0."/>
    <field name="baselineDigest" id="26" type="int64" sinceVersion="6" description="The digest after that record."/>
  </sbe:message>

  <sbe:message name="CatchUpRequest" id="1799" description="Replica to primary: requests a range of records.">
    <field name="nodeId" id="1" type="int32"/>
    <field name="targetId" id="2" type="int32"/>
    <field name="incarnation" id="3" type="int64"/>
    <field name="epoch" id="4" type="int64" description="The epoch that both nodes must be in."/>
    <field name="fromSequence" id="5" type="int64"/>
    <field name="toSequence" id="6" type="int64" description="The last record that the replica has room for."/>
  </sbe:message>

  <sbe:message name="CatchUp" id="2056" description="Primary to replica: one record or a batch of operations from the primary's journal.">
    <field name="nodeId" id="1" type="int32"/>
    <field name="targetId" id="2" type="int32"/>
    <field name="targetIncarnation" id="3" type="int64"/>
    <field name="epoch" id="4" type="int64" description="The epoch that both nodes must be in."/>
    <data name="record" id="10" type="bytes"/>
  </sbe:message>

  <sbe:message name="SnapshotRequest" id="2313" description="Replica to primary: requests a snapshot, because the primary has pruned records that the replica needs.">
    <field name="nodeId" id="1" type="int32"/>
    <field name="targetId" id="2" type="int32"/>
    <field name="incarnation" id="3" type="int64"/>
    <field name="epoch" id="4" type="int64" description="The epoch that both nodes must be in."/>
    <field name="snapshotSequence" id="5" type="int64" description="The snapshot that the replica has partly received, or 0 for none."/>
    <field name="pieceOffset" id="6" type="int64" description="The offset of the first requested byte."/>
    <field name="endOffset" id="7" type="int64" description="The exclusive end of the range that the replica has room for."/>
  </sbe:message>

  <sbe:message name="SnapshotChunk" id="2570" description="Primary to replica: one chunk of a snapshot file.">
    <field name="nodeId" id="1" type="int32"/>
    <field name="targetId" id="2" type="int32"/>
    <field name="targetIncarnation" id="3" type="int64"/>
    <field name="epoch" id="4" type="int64" description="The epoch that both nodes must be in."/>
    <field name="snapshotSequence" id="5" type="int64"/>
    <field name="snapshotEpoch" id="6" type="int64"/>
    <field name="totalLength" id="7" type="int64" description="The length of the file in bytes."/>
    <field name="pieceOffset" id="8" type="int64" description="The offset of the chunk in the file."/>
    <data name="piece" id="10" type="bytes"/>
  </sbe:message>

  <sbe:message name="Join" id="2827" description="Node to watchdog: a new process asks to be registered and given an incarnation.">
    <field name="nodeId" id="1" type="int32" description="The node id that the process claims."/>
    <field name="processId" id="2" type="int64" description="A random id of the process."/>
    <field name="startedNs" id="31" type="int64" description="The start time of the process, by its host's monotonic clock."/>
    <field name="incarnation" id="30" type="int64" description="The incarnation of the process, or 0 if it is not registered."/>
    <field name="clusterId" id="3" type="int64" description="The cluster that the node's directory belongs to, or 0 for a new directory."/>
    <field name="registerId" id="4" type="int64" description="The register that the node follows, or 0 for none."/>
    <field name="opening" id="5" type="int64" description="The number of times that the node's directory has been opened."/>
    <field name="ownVersion" id="6" type="int64" description="The version of the last view stored in the node's directory, or 0 for none."/>
    <field name="lastEpoch" id="7" type="int64" description="The epoch of the last record in the node's journal."/>
    <field name="lastSequence" id="8" type="int64" description="The sequence number of the last record in the node's journal."/>
    <field name="operationMaxLength" id="9" type="int32" description="This field and the next two hold the cluster configuration from the node's own settings."/>
    <field name="sessionWindow" id="10" type="int32"/>
    <field name="digestInterval" id="11" type="int64"/>
    <field name="fileSystem" id="12" type="int64" description="The file system of the lock file in the node's directory."/>
    <field name="inode" id="13" type="int64" description="The inode of the lock file."/>
    <field name="volumeId" id="14" type="int64" description="The random id that is stored in the node's directory."/>
    <field name="flags" id="15" type="uint8" description="Flag 1 means that the volume can be mounted on only one host at a time. Flag 2 means that the process is an observer."/>
    <field name="oldestWire" id="16" type="uint16" description="This field and the next give the range of wire versions that the process supports."/>
    <field name="newestWire" id="17" type="uint16"/>
    <field name="timeline" id="40" type="timelineIds" sinceVersion="6" description="The timeline of the node's stored view."/>
    <field name="firstSite" id="41" type="int64" sinceVersion="10" description="This field and the next hold the nodes of each site in the node's own settings, with one bit per node id."/>
    <field name="secondSite" id="42" type="int64" sinceVersion="10"/>
    <field name="abandonedEpoch" id="43" type="int64" sinceVersion="10" description="This field and the next give the last record of a history that the node has set aside, or 0."/>
    <field name="abandonedSequence" id="44" type="int64" sinceVersion="10"/>
    <data name="clusterName" id="20" type="utf8Bytes"/>
    <data name="machineId" id="21" type="utf8Bytes"/>
    <data name="bootId" id="22" type="utf8Bytes"/>
    <data name="address" id="23" type="utf8Bytes"/>
    <data name="label" id="24" type="utf8Bytes" description="A human-readable description of the process, host and path."/>
  </sbe:message>

  <sbe:message name="Welcome" id="3084" description="Watchdog to one process of a node: accepts or refuses its registration.">
    <field name="targetId" id="1" type="int32"/>
    <field name="processId" id="2" type="int64"/>
    <field name="incarnation" id="3" type="int64" description="The assigned incarnation, or 0 if the process is not registered."/>
    <field name="clusterId" id="4" type="int64"/>
    <field name="registerId" id="5" type="int64"/>
    <field name="operationMaxLength" id="6" type="int32" description="This field and the next two hold the agreed cluster configuration."/>
    <field name="sessionWindow" id="7" type="int32"/>
    <field name="digestInterval" id="8" type="int64"/>
    <field name="timeline" id="40" type="timelineIds" sinceVersion="6" description="The timeline of the register."/>
    <data name="reason" id="20" type="utf8Bytes" description="The reason why the process is not registered."/>
  </sbe:message>

  <sbe:message name="OutputsRequest" id="3341" description="Replica to primary: requests a range of the output log, before the replica installs the primary's snapshot.">
    <field name="nodeId" id="1" type="int32"/>
    <field name="targetId" id="2" type="int32"/>
    <field name="incarnation" id="3" type="int64"/>
    <field name="epoch" id="4" type="int64" description="The epoch that both nodes must be in."/>
    <field name="fromPosition" id="5" type="int64"/>
    <field name="toPosition" id="6" type="int64" description="The last position that the replica has room for."/>
  </sbe:message>

  <sbe:message name="OutputsReply" id="3598" description="Primary to replica: the output log begins after the requested position.">
    <field name="nodeId" id="1" type="int32"/>
    <field name="targetId" id="2" type="int32"/>
    <field name="targetIncarnation" id="3" type="int64"/>
    <field name="epoch" id="4" type="int64" description="The epoch that both nodes must be in."/>
    <field name="firstPosition" id="5" type="int64"/>
  </sbe:message>

  <sbe:message name="Stopped" id="3855" description="Old primary to new primary, during a switchover: the old primary has stopped sequencing.">
    <field name="nodeId" id="1" type="int32"/>
    <field name="targetId" id="2" type="int32"/>
    <field name="epoch" id="3" type="int64" description="The epoch that the new primary will begin."/>
    <field name="lastSequence" id="4" type="int64" description="The last sequence number that the old primary assigned."/>
  </sbe:message>

  <sbe:message name="Ready" id="4112" description="New primary to old primary, during a switchover: the new primary is waiting for Stopped.">
    <field name="nodeId" id="1" type="int32"/>
    <field name="targetId" id="2" type="int32"/>
    <field name="epoch" id="3" type="int64"/>
  </sbe:message>

  <sbe:message name="Prepare" id="4369" description="Watchdog to all nodes: requests their copy of the register and, optionally, a promise to follow only this watchdog.">
    <field name="registerId" id="1" type="int64" description="The register to follow from now on, or 0 if no promise is requested."/>
    <field name="clusterId" id="2" type="int64" description="The cluster id, or 0 if the watchdog has to learn it from the nodes."/>
    <field name="speakerId" id="3" type="int32" description="This field and the next two identify the watchdog and its wire versions. Nodes forward them in Speaks."/>
    <field name="oldestWire" id="4" type="uint16"/>
    <field name="newestWire" id="5" type="uint16"/>
    <field name="timeline" id="40" type="timelineIds" sinceVersion="6" description="The newest timeline that the watchdog knows."/>
    <data name="clusterName" id="20" type="utf8Bytes"/>
  </sbe:message>

  <sbe:message name="Promise" id="4626" description="Node to watchdogs: the response to Prepare.">
    <field name="nodeId" id="1" type="int32"/>
    <field name="newcomerId" id="2" type="int32" description="The replica that this node has asked to add to its stored view, or -1 for none."/>
    <field name="newcomerIncarnation" id="3" type="int64"/>
    <field name="processId" id="4" type="int64"/>
    <field name="startedNs" id="5" type="int64" description="The start time of the process, by its host's monotonic clock."/>
    <field name="incarnation" id="6" type="int64" description="The incarnation of the process, or 0 if it is not registered."/>
    <field name="clusterId" id="7" type="int64"/>
    <field name="registerId" id="8" type="int64" description="The register that the node has durably promised to follow. The node ignores lower register ids."/>
    <field name="silentNs" id="9" type="int64" description="The time since the node last received a message from that register's watchdog."/>
    <field name="opening" id="10" type="int64" description="The number of times that the node's directory has been opened."/>
    <field name="operationMaxLength" id="11" type="int32" description="This field and the next two hold the cluster configuration from the node's own settings."/>
    <field name="sessionWindow" id="12" type="int32"/>
    <field name="digestInterval" id="13" type="int64"/>
    <data name="kept" id="20" type="bytes" description="The node's stored View message. The target is the node itself, and the entries include the node's own storage identity."/>
  </sbe:message>

  <sbe:message name="Speaks" id="4883" description="Node to watchdogs: the wire versions supported by the node, or by a watchdog that has sent the node a Prepare.">
    <field name="speakerId" id="1" type="int32" description="A node id, or a watchdog's number plus 32."/>
    <field name="incarnation" id="2" type="int64" description="The node's incarnation, or 0 for a watchdog."/>
    <field name="oldestWire" id="3" type="uint16"/>
    <field name="newestWire" id="4" type="uint16"/>
  </sbe:message>

  <sbe:message name="SessionOpen" id="5140" description="Client to all nodes: opens a session.">
    <field name="sessionId" id="1" type="int64"/>
    <field name="responseStreamId" id="2" type="int32"/>
    <data name="responseChannel" id="3" type="asciiBytes"/>
    <data name="clusterName" id="4" type="utf8Bytes" description="The name of the required cluster, or empty for any cluster."/>
  </sbe:message>

  <sbe:message name="Offer" id="5397" description="Client to all nodes: submits an operation.">
    <field name="sessionId" id="1" type="int64"/>
    <field name="clientSequence" id="2" type="int64" description="The operation's number within the session, starting at 1. 0 is a probe, whose payload may be the number (int64) of the client's last answer. -1 asks for CHECKSUMS."/>
    <data name="operation" id="3" type="bytes"/>
  </sbe:message>

  <sbe:message name="KeepAlive" id="5654" description="Client to all nodes: keeps a session open.">
    <field name="sessionId" id="1" type="int64"/>
  </sbe:message>

  <sbe:message name="SessionCheck" id="7196" sinceVersion="6" description="Client to all nodes: asks for SESSION_CLOSED if the session does not exist.">
    <field name="sessionId" id="1" type="int64"/>
    <field name="responseStreamId" id="2" type="int32"/>
    <data name="responseChannel" id="3" type="asciiBytes"/>
  </sbe:message>

  <sbe:message name="SessionClose" id="5911" description="Client to all nodes: closes a session.">
    <field name="sessionId" id="1" type="int64"/>
  </sbe:message>

  <sbe:message name="Answered" id="6168" description="Client to all nodes: the client has received all answers up to clientSequence.">
    <field name="sessionId" id="1" type="int64"/>
    <field name="clientSequence" id="2" type="int64"/>
    <field name="nodeId" id="3" type="int32" description="The node that was first to deliver the most recent answer."/>
  </sbe:message>

  <sbe:message name="StreamAnswered" id="8995" sinceVersion="10" description="Client to all nodes: the sessions at one response address have received the answers up to a record.">
    <field name="sessionId" id="1" type="int64" description="Any of those sessions."/>
    <field name="sequence" id="2" type="int64" description="The highest record whose answer has arrived since the last such message."/>
    <field name="nodeId" id="3" type="int32" description="The node that was first to deliver that answer."/>
  </sbe:message>

  <sbe:message name="Follow" id="6425" description="Subscriber to all nodes: periodically reports the subscriber's position in a stream.">
    <field name="followerId" id="1" type="int64"/>
    <field name="startedNs" id="2" type="int64" description="The start time of the subscription by the subscriber's wall clock, since 1970-01-01T00:00Z."/>
    <field name="streamId" id="3" type="int64" description="The owner id that the subscriber claims. It is used only if streamName is empty."/>
    <field name="number" id="4" type="int64" description="The number of the last output that the subscriber has received."/>
    <field name="numberEpoch" id="5" type="int64" description="The epoch of that output, or 0 if it is unknown."/>
    <field name="ask" id="6" type="int32" description="Counts the subscriber's requests for the outputs after number. 0 only discovers which nodes are present."/>
    <field name="responseStreamId" id="7" type="int32"/>
    <data name="responseChannel" id="10" type="asciiBytes"/>
    <data name="streamName" id="11" type="utf8Bytes" description="The name of a public stream."/>
    <data name="clusterName" id="12" type="utf8Bytes" description="The name of the required cluster, or empty for any cluster."/>
  </sbe:message>

  <sbe:message name="Query" id="6682" description="Client to all nodes: submits a read-only query.">
    <field name="sessionId" id="1" type="int64"/>
    <field name="number" id="2" type="int64" description="The query's number within the session, starting at 1."/>
    <field name="atLeast" id="3" type="int64" description="The sequence number that the state must have reached. The maximum int64 requests that the query be sequenced."/>
    <field name="again" id="4" type="uint8" description="1 for a retry after a timeout, which any node should answer."/>
    <data name="query" id="5" type="bytes"/>
  </sbe:message>

  <sbe:message name="SessionName" id="6939" sinceVersion="5" description="Client to all nodes: opens, resumes or releases the durable name of a session.">
    <field name="sessionId" id="1" type="int64"/>
    <data name="request" id="2" type="bytes" description="A NameRequest (record.xml)."/>
  </sbe:message>

  <sbe:message name="OfferBatch" id="7453" sinceVersion="6" description="Client to all nodes: submits consecutive operations. A batch fills at most one datagram, or 1,344 bytes if that is more, and never exceeds 8,192 bytes.">
    <field name="sessionId" id="1" type="int64"/>
    <field name="clientSequence" id="2" type="int64" description="The first operation's number within the session."/>
    <data name="entries" id="3" type="bytes" description="For each operation: its length (uint16), and its bytes."/>
  </sbe:message>

  <sbe:message name="Answer" id="7710" description="Node to client: a response, a session event or an output.">
    <field name="nodeId" id="1" type="int32"/>
    <field name="status" id="2" type="AnswerStatus"/>
    <field name="sessionId" id="3" type="int64"/>
    <field name="clientSequence" id="4" type="int64"/>
    <field name="sequence" id="5" type="int64" description="The sequence number of the record that contains the operation."/>
    <field name="exactStatus" id="6" type="AnswerStatus" sinceVersion="11" description="Replaces the status, which has only values that the last release knows."/>
    <data name="payload" id="10" type="bytes"/>
  </sbe:message>

  <sbe:message name="AnswerBatch" id="7967" sinceVersion="6" description="Node to client: the responses to consecutive operations, each as in an Answer with the status OK.">
    <field name="nodeId" id="1" type="int32"/>
    <field name="sessionId" id="2" type="int64"/>
    <field name="clientSequence" id="3" type="int64" description="The first operation's number within the session."/>
    <field name="sequence" id="4" type="int64" description="The sequence number of the first operation's record."/>
    <data name="entries" id="10" type="bytes" description="For each response: its length (uint16), its record's distance from the first record (uint16), and its bytes."/>
  </sbe:message>

  <sbe:message name="Pause" id="8224" sinceVersion="7" description="Client to all nodes: stops or resumes the messages to one recipient on a shared stream. A pause lapses after a second.">
    <field name="recipientId" id="1" type="int64" description="A session id or a subscriber id."/>
    <field name="isPaused" id="2" type="uint8" description="1 to stop the messages, or 0 to resume them."/>
  </sbe:message>

  <sbe:message name="Confirm" id="8481" sinceVersion="8" description="A link's target to all nodes of its source: the outputs up to number may be deleted.">
    <field name="followerId" id="1" type="int64" description="The link's subscriber id."/>
    <field name="number" id="2" type="int64" description="The link's position at a record that is committed, and fsynced on the sender."/>
    <field name="numberEpoch" id="3" type="int64" description="The epoch of that output, or 0 if it is unknown."/>
    <field name="targetEpoch" id="4" type="int64" description="The epoch of that record. This field and the next order the confirmations."/>
    <field name="targetSequence" id="5" type="int64" description="The sequence number of that record."/>
  </sbe:message>

  <sbe:message name="PositionQuery" id="8738" sinceVersion="8" description="Client to all nodes: an unsequenced Query that also asks for the state's position in a stream.">
    <field name="sessionId" id="1" type="int64"/>
    <field name="number" id="2" type="int64" description="The query's number within the session, starting at 1."/>
    <field name="atLeast" id="3" type="int64" description="The sequence number that the state must have reached."/>
    <field name="again" id="4" type="uint8" description="1 for a retry after a timeout, which any node should answer."/>
    <field name="owner" id="5" type="int64" description="The owner id. It is used only if streamName is empty."/>
    <data name="query" id="10" type="bytes"/>
    <data name="streamName" id="11" type="utf8Bytes" description="The name of a public stream."/>
  </sbe:message>

  <sbe:message name="Relayed" id="10280" sinceVersion="5" description="Hot standby to primary, on the catch-up stream: a client's message that the primary has not received.">
    <field name="nodeId" id="1" type="int32"/>
    <field name="targetId" id="2" type="int32"/>
    <data name="frame" id="10" type="bytes" description="An ingress message with its header. The standby has checked the client's key."/>
  </sbe:message>

  <sbe:message name="RelayRequest" id="10537" sinceVersion="5" description="Primary to all hot standbys, on the catch-up stream: starts or stops the relaying of a session.">
    <field name="nodeId" id="1" type="int32"/>
    <field name="sessionId" id="2" type="int64"/>
    <field name="isWanted" id="3" type="uint8" description="1 if the client is silent, or 0 if its messages arrive directly."/>
  </sbe:message>

  <sbe:message name="Forced" id="10794" sinceVersion="9" description="Node to all nodes, on the catch-up stream: the process has forced durability, and commits only what the primary has acked.">
    <field name="nodeId" id="1" type="int32"/>
    <field name="incarnation" id="2" type="int64"/>
  </sbe:message>
<sbe:message name="SiteReport" id="11051" sinceVersion="9" description="Node to watchdogs, in a cluster with sites: what the plans of a site switch and a promotion need.">
    <field name="nodeId" id="1" type="int32"/>
    <field name="lastEpoch" id="2" type="int64" description="This field and the next identify the last record in the node's journal."/>
    <field name="lastSequence" id="3" type="int64"/>
    <field name="timestampNs" id="4" type="int64" description="That record's timestamp, or 0 if it is not given."/>
    <field name="roundTripNs" id="5" type="int64" description="An inactive node's shortest recent round trip to the primary, or 0."/>
  </sbe:message>
</sbe:messageSchema>
