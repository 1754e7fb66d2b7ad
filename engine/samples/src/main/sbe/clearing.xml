<?xml version="1.0" encoding="UTF-8" standalone="yes"?>
<!--
  The clearing service's operation (1), answers (20, 21) and snapshot frames (40 to 42). The service
  also books the order book's executions. Money is in units of 1/10,000 of the currency, and
  positions are in the symbol's smallest unit. Both have 128 bits, because price times quantity
  needs up to 126.
-->
<sbe:messageSchema xmlns:sbe="http://fixprotocol.io/2016/sbe"
                   package="io.hotpair.engine.clearing.sbe"
                   id="106"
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
    <composite name="groupSizeEncoding">
      <type name="blockLength" primitiveType="uint16"/>
      <type name="numInGroup" primitiveType="uint16"/>
    </composite>
    <composite name="int128" description="two's complement">
      <type name="low" primitiveType="int64" description="the lower 64 bits, unsigned"/>
      <type name="high" primitiveType="int64"/>
    </composite>
    <enum name="Reason" encodingType="uint8">
      <validValue name="MALFORMED" description="not an operation of this schema">1</validValue>
      <validValue name="NOT_A_CLIENTS" description="executions are accepted only from the matching component, not from clients">2</validValue>
    </enum>
  </types>

  <sbe:message name="QueryAccount" id="1" description="read-only; the answer is a Statement">
    <field name="account" id="1" type="int64" presence="optional" description="null selects the account for orders without an owner"/>
    <field name="fromSymbolId" id="2" type="int32" description="0 for the first page, otherwise the nextSymbolId of the previous page"/>
  </sbe:message>

  <sbe:message name="Refusal" id="20" description="the operation was rejected and changed no state">
    <field name="reason" id="1" type="Reason"/>
  </sbe:message>

  <sbe:message name="Statement" id="21">
    <field name="account" id="1" type="int64" presence="optional"/>
    <field name="money" id="2" type="int128" description="proceeds from sales minus the cost of purchases"/>
    <field name="nextSymbolId" id="3" type="int32" description="the first symbol of the next page, or -1 on the last page"/>
    <group name="positions" id="20" dimensionType="groupSizeEncoding" description="the non-zero positions, sorted by symbol">
      <field name="symbolId" id="21" type="int32"/>
      <field name="position" id="22" type="int128" description="quantity bought minus quantity sold"/>
    </group>
  </sbe:message>

  <sbe:message name="SnapshotBegin" id="40" description="the first frame of a snapshot; all others follow in ascending order">
    <field name="formatVersion" id="1" type="int32" description="1"/>
    <field name="accountCount" id="2" type="int32"/>
    <field name="positionCount" id="3" type="int32"/>
    <field name="digest" id="4" type="int64" description="the digest of the entire state"/>
  </sbe:message>

  <sbe:message name="SnapshotMoney" id="41" description="a non-zero cash balance">
    <field name="account" id="1" type="int64" presence="optional"/>
    <field name="money" id="2" type="int128"/>
  </sbe:message>

  <sbe:message name="SnapshotPosition" id="42" description="a non-zero position">
    <field name="account" id="1" type="int64" presence="optional"/>
    <field name="position" id="2" type="int128"/>
    <field name="symbolId" id="3" type="int32"/>
  </sbe:message>
</sbe:messageSchema>
