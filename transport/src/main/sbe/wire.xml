<?xml version="1.0" encoding="UTF-8" standalone="yes"?>
<!--
  What nodes, the watchdog and clients say to each other, except records: those travel as the journal
  keeps them (record.xml). Every frame begins with the message header; a frame that is not of this schema, or
  not as long as its version has it, is refused and counted, never guessed at.
  A new version adds fields behind the last ones (sinceVersion), and messages: the builds before and after it
  understand it.
  Message ids are multiples of 257, so that one damaged byte never turns one message into another.
-->
<sbe:messageSchema xmlns:sbe="http://fixprotocol.io/2016/sbe"
                   package="io.hotpair.transport.sbe"
                   id="102"
                   version="5"
                   semanticVersion="5.0"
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
    <enum name="WireRole" encodingType="uint8">
      <validValue name="RECOVERING">1</validValue>
      <validValue name="CATCHING_UP">2</validValue>
      <validValue name="HOT">3</validValue>
      <validValue name="PRIMARY">4</validValue>
      <validValue name="OBSERVER">5</validValue>
    </enum>
    <enum name="AnswerStatus" encodingType="uint8">
      <validValue name="OK" description="the answer of the service">1</validValue>
      <validValue name="REPEAT" description="the first answer again, for an operation offered again">2</validValue>
      <validValue name="SESSION_OPENED" description="the session exists on this node">3</validValue>
      <validValue name="SESSION_CLOSED" description="the session is over: closed or timed out">4</validValue>
      <validValue name="SESSION_UNKNOWN" description="no such session on the primary">5</validValue>
      <validValue name="SESSION_REFUSED" description="too many sessions, or the id is in use with another channel">6</validValue>
      <validValue name="NO_ANSWER" description="the operation was applied, but its answer cannot be given; the payload says why, in UTF-8">7</validValue>
      <validValue name="TAKES_NOTHING" description="about the session, or one that is asked for: the primary takes nothing from clients now; the payload says why, in UTF-8">8</validValue>
      <validValue name="OUTPUT" description="not an answer, but what the service said unasked: the payload is a record of the output log, the session a follower">9</validValue>
      <validValue name="OUTPUTS_UP_TO" description="to a follower: clientSequence is the last number of its stream">10</validValue>
      <validValue name="OUTPUTS_GONE" description="to a follower: clientSequence is the first number that this node still has">11</validValue>
      <validValue name="OUTPUTS_REFUSED" description="to a follower: nothing comes; the payload says why, in UTF-8">12</validValue>
      <validValue name="QUERY_ANSWERED" description="to a question: clientSequence is its number, sequence that of the state that it was answered from">13</validValue>
      <validValue name="QUERY_REFUSED" description="to a question: the payload says why there is no answer, in UTF-8">14</validValue>
      <validValue name="SESSION_NAME" sinceVersion="5" description="to a SessionName, or to a fenced session: the payload is a NameReply (record.xml)">15</validValue>
    </enum>
  </types>

  <sbe:message name="Heartbeat" id="257" description="node to all">
    <field name="nodeId" id="1" type="int32"/>
    <field name="role" id="2" type="WireRole"/>
    <field name="incarnation" id="3" type="int64"/>
    <field name="version" id="4" type="int64" description="of the view that the node has adopted; 0 for none"/>
    <field name="epoch" id="5" type="int64" description="of that view"/>
    <field name="lastEpoch" id="6" type="int64" description="of the last record in its journal"/>
    <field name="held" id="7" type="int64" description="sequence of the last record in its journal"/>
    <field name="committed" id="8" type="int64" description="the highest sequence it knows to be committed"/>
    <field name="applied" id="9" type="int64"/>
    <field name="digestSequence" id="10" type="int64" description="0 for no digest yet"/>
    <field name="digest" id="11" type="int64"/>
    <field name="timestampNs" id="12" type="int64" description="the sender's monotonic clock"/>
    <field name="watchdogSilentNs" id="13" type="int64" description="how long ago it last heard the watchdog"/>
    <field name="beat" id="14" type="int64" description="counts the heartbeats of this incarnation, from 1"/>
    <field name="registerId" id="15" type="int64" description="that it follows; 0 for none"/>
    <field name="committedEpoch" id="16" type="int64" description="of the record named by committed"/>
    <field name="forcedEpoch" id="17" type="int64" description="of the record named by forced"/>
    <field name="forced" id="18" type="int64" description="the last committed record that is on its disk"/>
    <field name="ownVersion" id="19" type="int64" description="of the last view that its directory keeps on its disk"/>
    <field name="hotpairRules" id="20" type="int32" description="the highest version of Hotpair's rules that it can apply"/>
    <field name="serviceRules" id="21" type="int32" description="the highest version of its service's rules that it can apply"/>
    <field name="hostTimeNs" id="22" type="int64" description="the sender's wall clock, since 1970-01-01T00:00Z"/>
    <group name="peers" id="30" dimensionType="groupSizeEncoding">
      <field name="peerId" id="31" type="int32"/>
      <field name="silentNs" id="32" type="int64" description="how long ago the sender last heard this peer"/>
      <field name="heardBeat" id="33" type="int64" description="the last heartbeat of this peer that it heard; 0 for none"/>
    </group>
  </sbe:message>

  <sbe:message name="Ack" id="514" description="node to all: it holds, behind a prefix that is the primary's, what it says">
    <field name="nodeId" id="1" type="int32"/>
    <field name="incarnation" id="2" type="int64"/>
    <field name="epoch" id="3" type="int64" description="of the view in which it is aligned"/>
    <field name="held" id="4" type="int64"/>
    <field name="committed" id="5" type="int64" description="the highest sequence it knows to be committed"/>
  </sbe:message>

  <sbe:message name="View" id="771" description="watchdog to one incarnation of one node; the others ignore it">
    <field name="targetId" id="1" type="int32"/>
    <field name="primaryId" id="2" type="int32" description="-1 for none"/>
    <field name="targetIncarnation" id="3" type="int64"/>
    <field name="version" id="4" type="int64"/>
    <field name="epoch" id="5" type="int64"/>
    <field name="timestampNs" id="6" type="int64" description="the watchdog's monotonic clock"/>
    <field name="isForced" id="7" type="uint8" description="1 if an operator forced the primary of this epoch"/>
    <field name="registerId" id="8" type="int64" description="of the register that the view is from"/>
    <field name="hostTimeNs" id="9" type="int64" description="the watchdog's wall clock, since 1970-01-01T00:00Z"/>
    <field name="edition" id="10" type="int32" description="0 or more, another one whenever what the register has beside the view is another; the least int32: the watchdog ends; one more: a member passes the view on"/>
    <field name="forcedNodeId" id="11" type="int32" description="that an operator last forced without naming a version; -1 for none"/>
    <field name="wireVersion" id="12" type="uint16" description="the pair's version of this schema"/>
    <group name="members" id="20" dimensionType="groupSizeEncoding">
      <field name="memberId" id="21" type="int32"/>
      <field name="incarnation" id="22" type="int64"/>
      <field name="place" id="23" type="uint8" description="0: member of the view; 1: of a former one, and may be needed; 2: let in; and 4 more: the volume is in one place at a time, 8 more: where it is is known"/>
      <field name="machine" id="24" type="int64" description="digest of the machine id, as the next two"/>
      <field name="boot" id="25" type="int64"/>
      <field name="address" id="26" type="int64"/>
      <field name="fileSystem" id="27" type="int64"/>
      <field name="inode" id="28" type="int64"/>
      <field name="volumeId" id="29" type="int64"/>
    </group>
  </sbe:message>

  <sbe:message name="AdmitRequest" id="1028" description="primary to watchdog: the newcomer holds its Admit record">
    <field name="nodeId" id="1" type="int32"/>
    <field name="newcomerId" id="2" type="int32"/>
    <field name="incarnation" id="3" type="int64"/>
    <field name="version" id="4" type="int64" description="of the view that the primary has"/>
    <field name="newcomerIncarnation" id="5" type="int64"/>
  </sbe:message>

  <sbe:message name="AlignRequest" id="1285" description="follower to primary: where does my journal end in yours?">
    <field name="nodeId" id="1" type="int32"/>
    <field name="targetId" id="2" type="int32"/>
    <field name="incarnation" id="3" type="int64"/>
    <field name="epoch" id="4" type="int64" description="of the view that both must have"/>
    <field name="lastEpoch" id="5" type="int64"/>
    <field name="lastSequence" id="6" type="int64"/>
  </sbe:message>

  <sbe:message name="AlignReply" id="1542" description="primary to follower">
    <field name="nodeId" id="1" type="int32"/>
    <field name="targetId" id="2" type="int32"/>
    <field name="targetIncarnation" id="3" type="int64"/>
    <field name="epoch" id="4" type="int64" description="of the view that both must have"/>
    <field name="askedEpoch" id="5" type="int64" description="lastEpoch of the request"/>
    <field name="askedSequence" id="6" type="int64" description="lastSequence of the request"/>
    <field name="prefixEpoch" id="7" type="int64" description="the primary's greatest epoch that is not above askedEpoch; 0 for none"/>
    <field name="prefixEnd" id="8" type="int64" description="the last sequence of prefixEpoch in the primary's journal"/>
    <field name="firstSequence" id="9" type="int64" description="how far back the primary's journal reaches"/>
  </sbe:message>

  <sbe:message name="CatchUpRequest" id="1799" description="follower to primary: send me records">
    <field name="nodeId" id="1" type="int32"/>
    <field name="targetId" id="2" type="int32"/>
    <field name="incarnation" id="3" type="int64"/>
    <field name="epoch" id="4" type="int64" description="of the view that both must have"/>
    <field name="fromSequence" id="5" type="int64"/>
    <field name="toSequence" id="6" type="int64" description="the last one it has room for"/>
  </sbe:message>

  <sbe:message name="CatchUp" id="2056" description="primary to follower: one record out of its journal">
    <field name="nodeId" id="1" type="int32"/>
    <field name="targetId" id="2" type="int32"/>
    <field name="targetIncarnation" id="3" type="int64"/>
    <field name="epoch" id="4" type="int64" description="of the view that both must have"/>
    <data name="record" id="10" type="bytes"/>
  </sbe:message>

  <sbe:message name="SnapshotRequest" id="2313" description="follower to primary: your journal begins too late for me, send me a snapshot">
    <field name="nodeId" id="1" type="int32"/>
    <field name="targetId" id="2" type="int32"/>
    <field name="incarnation" id="3" type="int64"/>
    <field name="epoch" id="4" type="int64" description="of the view that both must have"/>
    <field name="snapshotSequence" id="5" type="int64" description="of the snapshot that it has a part of; 0 for none"/>
    <field name="pieceOffset" id="6" type="int64" description="first byte wanted"/>
    <field name="endOffset" id="7" type="int64" description="behind the last byte that it has room for"/>
  </sbe:message>

  <sbe:message name="SnapshotChunk" id="2570" description="primary to follower: a piece of a snapshot file">
    <field name="nodeId" id="1" type="int32"/>
    <field name="targetId" id="2" type="int32"/>
    <field name="targetIncarnation" id="3" type="int64"/>
    <field name="epoch" id="4" type="int64" description="of the view that both must have"/>
    <field name="snapshotSequence" id="5" type="int64"/>
    <field name="snapshotEpoch" id="6" type="int64"/>
    <field name="totalLength" id="7" type="int64" description="of the file in bytes"/>
    <field name="pieceOffset" id="8" type="int64" description="where the piece goes in the file"/>
    <data name="piece" id="10" type="bytes"/>
  </sbe:message>

  <sbe:message name="Join" id="2827" description="node to watchdog: a process asks to be let in; it has no incarnation yet">
    <field name="nodeId" id="1" type="int32" description="that it wants to be"/>
    <field name="processId" id="2" type="int64" description="chosen at random"/>
    <field name="startedNs" id="31" type="int64" description="when the process was started, by its host's monotonic clock"/>
    <field name="incarnation" id="30" type="int64" description="that the process was given; 0 for none yet"/>
    <field name="clusterId" id="3" type="int64" description="of the pair that its directory belongs to; 0 for a new directory"/>
    <field name="registerId" id="4" type="int64" description="that its directory follows; 0 for none"/>
    <field name="opening" id="5" type="int64" description="how often its directory was opened"/>
    <field name="ownVersion" id="6" type="int64" description="of the last view that its directory keeps; 0 for none"/>
    <field name="lastEpoch" id="7" type="int64" description="of the last record in its journal"/>
    <field name="lastSequence" id="8" type="int64" description="of that record"/>
    <field name="operationMaxLength" id="9" type="int32" description="that it is set to, as the next two"/>
    <field name="sessionWindow" id="10" type="int32"/>
    <field name="digestInterval" id="11" type="int64"/>
    <field name="fileSystem" id="12" type="int64" description="of the lock file in its directory"/>
    <field name="inode" id="13" type="int64" description="of that file"/>
    <field name="volumeId" id="14" type="int64" description="kept in the directory"/>
    <field name="flags" id="15" type="uint8" description="1: the platform has the volume in one place at a time; 2: the process is an observer; 3: both"/>
    <field name="oldestWire" id="16" type="uint16" description="version of this schema that it speaks, as the next one"/>
    <field name="newestWire" id="17" type="uint16"/>
    <data name="clusterName" id="20" type="utf8Bytes"/>
    <data name="machineId" id="21" type="utf8Bytes"/>
    <data name="bootId" id="22" type="utf8Bytes"/>
    <data name="address" id="23" type="utf8Bytes"/>
    <data name="label" id="24" type="utf8Bytes" description="process, host and path, for people"/>
  </sbe:message>

  <sbe:message name="Welcome" id="3084" description="watchdog to one process of a node: whether it is let in">
    <field name="targetId" id="1" type="int32"/>
    <field name="processId" id="2" type="int64"/>
    <field name="incarnation" id="3" type="int64" description="0: not let in"/>
    <field name="clusterId" id="4" type="int64"/>
    <field name="registerId" id="5" type="int64"/>
    <field name="operationMaxLength" id="6" type="int32" description="on which the pair agrees, as the next two"/>
    <field name="sessionWindow" id="7" type="int32"/>
    <field name="digestInterval" id="8" type="int64"/>
    <data name="reason" id="20" type="utf8Bytes" description="why it is not let in"/>
  </sbe:message>

  <sbe:message name="OutputsRequest" id="3341" description="follower to primary: send me what your output log has, before I take your snapshot">
    <field name="nodeId" id="1" type="int32"/>
    <field name="targetId" id="2" type="int32"/>
    <field name="incarnation" id="3" type="int64"/>
    <field name="epoch" id="4" type="int64" description="of the view that both must have"/>
    <field name="fromPosition" id="5" type="int64"/>
    <field name="toPosition" id="6" type="int64" description="the last one it has room for"/>
  </sbe:message>

  <sbe:message name="OutputsReply" id="3598" description="primary to follower: my output log begins behind what you asked for">
    <field name="nodeId" id="1" type="int32"/>
    <field name="targetId" id="2" type="int32"/>
    <field name="targetIncarnation" id="3" type="int64"/>
    <field name="epoch" id="4" type="int64" description="of the view that both must have"/>
    <field name="firstPosition" id="5" type="int64"/>
  </sbe:message>

  <sbe:message name="Stopped" id="3855" description="former primary to the new one, while both live: it gives out no more sequences">
    <field name="nodeId" id="1" type="int32"/>
    <field name="targetId" id="2" type="int32"/>
    <field name="epoch" id="3" type="int64" description="that the new primary is to begin"/>
    <field name="lastSequence" id="4" type="int64" description="the last one that it gave out"/>
  </sbe:message>

  <sbe:message name="Ready" id="4112" description="new primary to the former one, while both live: it awaits Stopped">
    <field name="nodeId" id="1" type="int32"/>
    <field name="targetId" id="2" type="int32"/>
    <field name="epoch" id="3" type="int64"/>
  </sbe:message>

  <sbe:message name="Prepare" id="4369" description="watchdog to all nodes: what do you keep of the register? And follow me alone">
    <field name="registerId" id="1" type="int64" description="to be followed from now on; 0: it only asks"/>
    <field name="clusterId" id="2" type="int64" description="0: the nodes are to say it"/>
    <field name="speakerId" id="3" type="int32" description="of the watchdog, for the Speaks by which nodes pass it on, as the next two"/>
    <field name="oldestWire" id="4" type="uint16"/>
    <field name="newestWire" id="5" type="uint16"/>
    <data name="clusterName" id="20" type="utf8Bytes"/>
  </sbe:message>

  <sbe:message name="Promise" id="4626" description="node to watchdogs, on Prepare">
    <field name="nodeId" id="1" type="int32"/>
    <field name="newcomerId" id="2" type="int32" description="whom it has asked to admit to the view that it keeps; -1 for nobody"/>
    <field name="newcomerIncarnation" id="3" type="int64"/>
    <field name="processId" id="4" type="int64"/>
    <field name="startedNs" id="5" type="int64" description="when the process was started, by its host's monotonic clock"/>
    <field name="incarnation" id="6" type="int64" description="0: it was not let in"/>
    <field name="clusterId" id="7" type="int64"/>
    <field name="registerId" id="8" type="int64" description="that it follows, and no lower one: on its disk"/>
    <field name="silentNs" id="9" type="int64" description="how long ago it last heard that one"/>
    <field name="opening" id="10" type="int64" description="how often its directory was opened"/>
    <field name="operationMaxLength" id="11" type="int32" description="that it is set to, as the next two"/>
    <field name="sessionWindow" id="12" type="int32"/>
    <field name="digestInterval" id="13" type="int64"/>
    <data name="kept" id="20" type="bytes" description="a View, as it keeps it; its target is the node itself, and among its members is its own place"/>
  </sbe:message>

  <sbe:message name="Speaks" id="4883" description="node to watchdogs: which versions of this schema it speaks, or a watchdog that has asked it">
    <field name="speakerId" id="1" type="int32" description="a node's id, or 32 more than a watchdog's number"/>
    <field name="incarnation" id="2" type="int64" description="0 for a watchdog"/>
    <field name="oldestWire" id="3" type="uint16"/>
    <field name="newestWire" id="4" type="uint16"/>
  </sbe:message>

  <sbe:message name="SessionOpen" id="5140" description="client to all nodes">
    <field name="sessionId" id="1" type="int64"/>
    <field name="responseStreamId" id="2" type="int32"/>
    <data name="responseChannel" id="3" type="asciiBytes"/>
    <data name="clusterName" id="4" type="utf8Bytes" description="that it looks for; empty: whichever there is"/>
  </sbe:message>

  <sbe:message name="Offer" id="5397" description="client to all nodes">
    <field name="sessionId" id="1" type="int64"/>
    <field name="clientSequence" id="2" type="int64" description="1, 2, 3, ... within the session"/>
    <data name="operation" id="3" type="bytes"/>
  </sbe:message>

  <sbe:message name="KeepAlive" id="5654" description="client to all nodes">
    <field name="sessionId" id="1" type="int64"/>
  </sbe:message>

  <sbe:message name="SessionClose" id="5911" description="client to all nodes">
    <field name="sessionId" id="1" type="int64"/>
  </sbe:message>

  <sbe:message name="Answered" id="6168" description="client to all nodes: it has every answer up to this one">
    <field name="sessionId" id="1" type="int64"/>
    <field name="clientSequence" id="2" type="int64"/>
    <field name="nodeId" id="3" type="int32" description="whose answer was the first, last of all"/>
  </sbe:message>

  <sbe:message name="Follow" id="6425" description="follower to all nodes, again and again: where it is on a stream">
    <field name="followerId" id="1" type="int64"/>
    <field name="startedNs" id="2" type="int64" description="when it began to follow, by its host's clock, since 1970-01-01T00:00Z"/>
    <field name="streamId" id="3" type="int64" description="the owner that it states; only looked at if there is no name"/>
    <field name="number" id="4" type="int64" description="the last one that it has"/>
    <field name="numberEpoch" id="5" type="int64" description="epoch of that one; 0 if it does not know"/>
    <field name="ask" id="6" type="int32" description="how often it has asked for all behind that; 0: it only wants to know who is there"/>
    <field name="responseStreamId" id="7" type="int32"/>
    <data name="responseChannel" id="10" type="asciiBytes"/>
    <data name="streamName" id="11" type="utf8Bytes" description="of a public stream"/>
    <data name="clusterName" id="12" type="utf8Bytes" description="that it looks for; empty: whichever there is"/>
  </sbe:message>

  <sbe:message name="Query" id="6682" description="client to all nodes: a question that changes nothing">
    <field name="sessionId" id="1" type="int64"/>
    <field name="number" id="2" type="int64" description="1, 2, 3, ... within the session"/>
    <field name="atLeast" id="3" type="int64" description="sequence that the state must have reached; the greatest int64: the question is to be sequenced"/>
    <field name="again" id="4" type="uint8" description="1: nobody has answered in time, so that any node is to"/>
    <data name="query" id="5" type="bytes"/>
  </sbe:message>

  <sbe:message name="SessionName" id="6939" sinceVersion="5" description="client to all nodes: it opens, resumes or releases the durable name of its session">
    <field name="sessionId" id="1" type="int64"/>
    <data name="request" id="2" type="bytes" description="a NameRequest (record.xml)"/>
  </sbe:message>

  <sbe:message name="Answer" id="7710" description="node to client">
    <field name="nodeId" id="1" type="int32"/>
    <field name="status" id="2" type="AnswerStatus"/>
    <field name="sessionId" id="3" type="int64"/>
    <field name="clientSequence" id="4" type="int64"/>
    <field name="sequence" id="5" type="int64" description="of the record that carries the operation"/>
    <data name="payload" id="10" type="bytes"/>
  </sbe:message>

  <sbe:message name="Relayed" id="10280" sinceVersion="5" description="hot standby to primary, on the catch-up stream: a client's message that the primary has not received">
    <field name="nodeId" id="1" type="int32"/>
    <field name="targetId" id="2" type="int32"/>
    <data name="frame" id="10" type="bytes" description="an ingress message with its header; the standby has checked the client's key"/>
  </sbe:message>

  <sbe:message name="RelayRequest" id="10537" sinceVersion="5" description="primary to all hot standbys, on the catch-up stream: start or stop relaying a session">
    <field name="nodeId" id="1" type="int32"/>
    <field name="sessionId" id="2" type="int64"/>
    <field name="isWanted" id="3" type="uint8" description="1: the client is silent; 0: its messages arrive directly"/>
  </sbe:message>
</sbe:messageSchema>
