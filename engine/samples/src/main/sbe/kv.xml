<?xml version="1.0" encoding="UTF-8" standalone="yes"?>
<!--
  The key-value service's operations, answers and snapshot frames. Keys have up to 1024 bytes, and
  values up to 3072. The length fields allow more, so that the service can answer TOO_LARGE. An
  operation ends with its last variable-length field. Trailing bytes make it MALFORMED.
-->
<sbe:messageSchema xmlns:sbe="http://fixprotocol.io/2016/sbe"
                   package="io.hotpair.engine.kv.sbe"
                   id="104"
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
      <type name="length" primitiveType="uint16"/>
      <type name="varData" primitiveType="uint8" length="0"/>
    </composite>
    <enum name="Status" encodingType="uint8">
      <validValue name="OK">0</validValue>
      <validValue name="NOT_FOUND" description="The key holds no value.">1</validValue>
      <validValue name="MISMATCH" description="The current value differs from the expected value. The answer contains the current value.">2</validValue>
      <validValue name="TOO_LARGE" description="The key or a value exceeds the service's length limit.">3</validValue>
      <validValue name="MALFORMED" description="The bytes are not an operation of this schema's version.">4</validValue>
    </enum>
  </types>

  <sbe:message name="Get" id="1" description="Read the value of a key.">
    <data name="key" id="1" type="bytes"/>
  </sbe:message>
  <sbe:message name="Put" id="2" description="Set the value of a key unconditionally.">
    <data name="key" id="1" type="bytes"/>
    <data name="value" id="2" type="bytes"/>
  </sbe:message>
  <sbe:message name="CompareAndSet" id="3" description="Set the value of a key if its current value equals the expected value.">
    <data name="key" id="1" type="bytes"/>
    <data name="expected" id="2" type="bytes"/>
    <data name="value" id="3" type="bytes"/>
  </sbe:message>
  <sbe:message name="Delete" id="4" description="Remove a key and its value.">
    <data name="key" id="1" type="bytes"/>
  </sbe:message>

  <sbe:message name="Answer" id="11" description="The answer to every operation. The value is set only if a Get returns OK or a CompareAndSet returns MISMATCH.">
    <field name="status" id="1" type="Status"/>
    <data name="value" id="2" type="bytes"/>
  </sbe:message>

  <sbe:message name="SnapshotBegin" id="21" description="First frame of a snapshot; one SnapshotEntry per entry follows, in order of the keys.">
    <field name="entryCount" id="1" type="int64"/>
    <field name="digest" id="2" type="int64"/>
  </sbe:message>
  <sbe:message name="SnapshotEntry" id="22" description="One entry of a snapshot.">
    <data name="key" id="1" type="bytes"/>
    <data name="value" id="2" type="bytes"/>
  </sbe:message>
</sbe:messageSchema>
