<?xml version="1.0" encoding="UTF-8" standalone="yes"?>
<!--
  The risk service's operations (1, 2), answers (20, 21) and snapshot frames (40 to 43). The service
  also accepts the order book's operations. Prices and values are in units of 1/10,000 of the
  currency, and quantities are in the symbol's smallest unit.
-->
<sbe:messageSchema xmlns:sbe="http://fixprotocol.io/2016/sbe"
                   package="io.hotpair.engine.risk.sbe"
                   id="105"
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
    <enum name="Side" encodingType="uint8">
      <validValue name="BUY">1</validValue>
      <validValue name="SELL">2</validValue>
    </enum>
    <enum name="Reason" encodingType="uint8">
      <validValue name="NONE" description="accepted">0</validValue>
      <validValue name="MALFORMED" description="not an operation of the order book or of this schema">1</validValue>
      <validValue name="NO_ACCOUNT" description="an order needs a non-negative owner, which identifies the account">2</validValue>
      <validValue name="BAD_ORDER_ID" description="the order id must be at least 1">3</validValue>
      <validValue name="BAD_SYMBOL" description="the symbol id must not be negative">4</validValue>
      <validValue name="BAD_PRICE" description="the price must be at least 1">5</validValue>
      <validValue name="BAD_QUANTITY" description="the quantity must be at least 1">6</validValue>
      <validValue name="BAD_LIMIT" description="a limit must be from 0 to 2^60">7</validValue>
      <validValue name="DUPLICATE_ORDER" description="an open order has this id">8</validValue>
      <validValue name="UNKNOWN_ORDER" description="no open order has this id">9</validValue>
      <validValue name="REPLACE_PENDING" description="the matching component has not yet reported the outcome of an earlier replace">10</validValue>
      <validValue name="POSITION_LIMIT" description="if all open orders on this side were filled, the position would exceed the account's limit">11</validValue>
      <validValue name="VALUE_LIMIT" description="the account's open orders would be worth more than its limit">12</validValue>
      <validValue name="NOT_ANSWERED_HERE" description="requests about the book must be sent to the matching component">13</validValue>
      <validValue name="NOT_A_CLIENTS" description="executions are accepted only from the matching component, not from clients">14</validValue>
      <validValue name="NOT_READY" description="orders cannot be forwarded until all nodes are upgraded">15</validValue>
    </enum>
  </types>

  <sbe:message name="SetLimits" id="1" description="sets an account's limits">
    <field name="account" id="1" type="int64" description="0 or more"/>
    <field name="maxPosition" id="2" type="int64" description="the maximum long or short position in each symbol"/>
    <field name="maxOpenValue" id="3" type="int64" description="the maximum total value of open orders, at their limit prices"/>
  </sbe:message>

  <sbe:message name="QueryExposure" id="2" description="read-only; the answer is an Exposure">
    <field name="account" id="1" type="int64"/>
    <field name="symbolId" id="2" type="int32"/>
  </sbe:message>

  <sbe:message name="RiskReport" id="20" description="the answer to every operation except a successful QueryExposure">
    <field name="orderId" id="1" type="int64" description="the operation's order id, or 0 for none"/>
    <field name="reason" id="2" type="Reason" description="NONE if the operation was forwarded to the matching component, or the limits were set"/>
  </sbe:message>

  <sbe:message name="Exposure" id="21">
    <field name="account" id="1" type="int64"/>
    <field name="maxPosition" id="2" type="int64"/>
    <field name="maxOpenValue" id="3" type="int64"/>
    <field name="openValue" id="4" type="int64" description="the total value of open orders in all symbols"/>
    <field name="position" id="5" type="int64" description="the position in this symbol; negative if short"/>
    <field name="openBuys" id="6" type="int64" description="the remaining quantity of open buy orders"/>
    <field name="openSells" id="7" type="int64"/>
    <field name="symbolId" id="8" type="int32"/>
  </sbe:message>

  <sbe:message name="SnapshotBegin" id="40" description="the first frame of a snapshot; all others follow in ascending order">
    <field name="formatVersion" id="1" type="int32" description="1"/>
    <field name="limitCount" id="2" type="int32"/>
    <field name="positionCount" id="3" type="int32"/>
    <field name="orderCount" id="4" type="int32"/>
    <field name="digest" id="5" type="int64" description="the digest of the entire state"/>
  </sbe:message>

  <sbe:message name="SnapshotLimits" id="41" description="the limits of an account that does not use the defaults">
    <field name="account" id="1" type="int64"/>
    <field name="maxPosition" id="2" type="int64"/>
    <field name="maxOpenValue" id="3" type="int64"/>
  </sbe:message>

  <sbe:message name="SnapshotPosition" id="42" description="a non-zero position">
    <field name="account" id="1" type="int64"/>
    <field name="position" id="2" type="int64"/>
    <field name="symbolId" id="3" type="int32"/>
  </sbe:message>

  <sbe:message name="SnapshotOrder" id="43" description="an open order">
    <field name="orderId" id="1" type="int64"/>
    <field name="account" id="2" type="int64"/>
    <field name="price" id="3" type="int64" description="0 for a market order"/>
    <field name="remaining" id="4" type="int64" description="0 if the order stays open only because a replace is pending"/>
    <field name="nextOrderId" id="5" type="int64" description="the id of the pending replacement, or 0 for none"/>
    <field name="nextPrice" id="6" type="int64"/>
    <field name="nextQuantity" id="7" type="int64"/>
    <field name="symbolId" id="8" type="int32"/>
    <field name="side" id="9" type="Side"/>
  </sbe:message>
</sbe:messageSchema>
