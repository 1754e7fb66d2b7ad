<?xml version="1.0" encoding="UTF-8" standalone="yes"?>
<!--
  The reference order book's operations (1 to 8), queries (10, 11), answers (20 to 23), outputs (30 to 33) and snapshot
  frames (40 to 43). A message consists of an 8-byte header, a block and its groups, with no trailing
  bytes. Prices and quantities are integers. Prices are in units of 1/10,000 of the currency, and
  quantities are in the symbol's smallest unit.
-->
<sbe:messageSchema xmlns:sbe="http://fixprotocol.io/2016/sbe"
                   package="io.hotpair.engine.orderbook.sbe"
                   id="103"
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
    <enum name="Side" encodingType="uint8">
      <validValue name="BUY">1</validValue>
      <validValue name="SELL">2</validValue>
    </enum>
    <enum name="OrderType" encodingType="uint8">
      <validValue name="LIMIT" description="matches up to its price; the remainder rests in the book">1</validValue>
      <validValue name="MARKET" description="matches at any price, the remainder is cancelled">2</validValue>
      <validValue name="IOC" description="matches up to its price, the remainder is cancelled">3</validValue>
      <validValue name="FOK" description="fills completely up to its price, or is rejected">4</validValue>
      <validValue name="POST_ONLY" description="rests, or is rejected if it would match">5</validValue>
    </enum>
    <enum name="ReportStatus" encodingType="uint8">
      <validValue name="ACCEPTED" description="a new order was accepted">1</validValue>
      <validValue name="REJECTED" description="no state has changed; see rejectReason">2</validValue>
      <validValue name="CANCELLED" description="the order was cancelled or reduced to zero">3</validValue>
      <validValue name="REDUCED" description="the order was reduced and keeps its priority">4</validValue>
      <validValue name="REPLACED" description="the order was replaced">5</validValue>
      <validValue name="HALTED" description="the symbol is halted">6</validValue>
      <validValue name="RESUMED" description="the symbol is not halted">7</validValue>
    </enum>
    <enum name="RejectReason" encodingType="uint8">
      <validValue name="NONE" description="not rejected">0</validValue>
      <validValue name="MALFORMED" description="not an operation of this schema and version">1</validValue>
      <validValue name="UNKNOWN_ORDER" description="no live order has this id">2</validValue>
      <validValue name="DUPLICATE_ORDER" description="a live order has this id">3</validValue>
      <validValue name="BAD_ORDER_ID" description="the order id must be at least 1">4</validValue>
      <validValue name="BAD_SYMBOL" description="the symbol id must not be negative">5</validValue>
      <validValue name="BAD_PRICE" description="the price must be at least 1">6</validValue>
      <validValue name="BAD_QUANTITY" description="the quantity must be at least 1">7</validValue>
      <validValue name="SYMBOL_HALTED" description="a halted symbol accepts no new orders and no replaces">8</validValue>
      <validValue name="WOULD_CROSS" description="a post-only order that would match">9</validValue>
      <validValue name="CANNOT_FILL" description="a fill-or-kill order that cannot be filled at once, or only with too many fills">10</validValue>
      <validValue name="TOO_MANY_SYMBOLS" description="the symbol id must be below the service's maxSymbols">11</validValue>
      <validValue name="TOO_MANY_ORDERS" description="the service has reached its maximum number of live orders">12</validValue>
      <validValue name="BAD_OWNER" description="the owner must be non-negative, or null for no owner">13</validValue>
    </enum>
    <enum name="CancelReason" encodingType="uint8">
      <validValue name="NONE" description="nothing was cancelled">0</validValue>
      <validValue name="REQUESTED" description="requested by a cancel or reduce operation">1</validValue>
      <validValue name="NOT_FILLED" description="the remainder of an order of type MARKET or IOC">2</validValue>
      <validValue name="FILL_LIMIT" description="the operation reached the maximum number of fills">3</validValue>
      <validValue name="LEVEL_FULL" description="the total quantity at the order's price would overflow 63 bits">4</validValue>
    </enum>
    <enum name="OwnerEvent" encodingType="uint8">
      <validValue name="FILLED" description="the order traded while resting, after another session replaced it, or after it arrived over a link">1</validValue>
      <validValue name="CANCELLED" description="caused by another session, or by an operation from a link">2</validValue>
      <validValue name="REDUCED" description="caused by another session, or by an operation from a link">3</validValue>
      <validValue name="REPLACED" description="caused by another session, or by an operation from a link">4</validValue>
      <validValue name="REJECTED" description="the order arrived over a link and was rejected">5</validValue>
    </enum>
    <enum name="BooleanType" encodingType="uint8">
      <validValue name="NO">0</validValue>
      <validValue name="YES">1</validValue>
    </enum>
  </types>

  <sbe:message name="NewOrder" id="1">
    <field name="orderId" id="1" type="int64" description="1 or more; must be unique among the live orders of all symbols"/>
    <field name="price" id="2" type="int64" description="1 or more; ignored for type MARKET"/>
    <field name="quantity" id="3" type="int64" description="1 or more"/>
    <field name="symbolId" id="4" type="int32" description="0 or more, and below the service's maxSymbols"/>
    <field name="side" id="5" type="Side"/>
    <field name="orderType" id="6" type="OrderType"/>
  </sbe:message>

  <sbe:message name="CancelOrder" id="2">
    <field name="orderId" id="1" type="int64"/>
  </sbe:message>

  <sbe:message name="ReduceOrder" id="3" description="reduces an order's quantity; the order keeps its priority">
    <field name="orderId" id="1" type="int64"/>
    <field name="quantity" id="2" type="int64" description="the quantity to subtract, 1 or more; capped at the remaining quantity"/>
  </sbe:message>

  <sbe:message name="ReplaceOrder" id="4" description="cancels an order and enters a LIMIT order of the same symbol and side">
    <field name="orderId" id="1" type="int64" description="the id of the order to replace"/>
    <field name="newOrderId" id="2" type="int64" description="the id of the new order; may equal orderId"/>
    <field name="price" id="3" type="int64" description="1 or more"/>
    <field name="quantity" id="4" type="int64" description="the new order's quantity, 1 or more; fills of the old order are not subtracted"/>
  </sbe:message>

  <sbe:message name="HaltSymbol" id="5" description="halts trading; the symbol then accepts only cancels and reduces">
    <field name="symbolId" id="1" type="int32"/>
  </sbe:message>

  <sbe:message name="ResumeSymbol" id="6">
    <field name="symbolId" id="1" type="int32"/>
  </sbe:message>

  <sbe:message name="QueryTop" id="7" description="read-only; the answer is a TopOfBook">
    <field name="symbolId" id="1" type="int32"/>
  </sbe:message>

  <sbe:message name="NewOwnedOrder" id="8" description="a NewOrder whose owner receives OwnerReports; since service version 2">
    <field name="orderId" id="1" type="int64"/>
    <field name="price" id="2" type="int64"/>
    <field name="quantity" id="3" type="int64"/>
    <field name="symbolId" id="4" type="int32"/>
    <field name="side" id="5" type="Side"/>
    <field name="orderType" id="6" type="OrderType"/>
    <field name="owner" id="7" type="int64" presence="optional" description="a non-negative id such as an account, or null for no owner"/>
  </sbe:message>

  <sbe:message name="QueryDepth" id="10" description="a query, not an operation; the answer is one page of Depth">
    <field name="afterPrice" id="1" type="int64" description="0 for the first page; otherwise the price of the previous page's last level"/>
    <field name="symbolId" id="2" type="int32"/>
    <field name="side" id="3" type="Side" description="BUY for the first page; otherwise the side of the previous page's last level"/>
  </sbe:message>

  <sbe:message name="QueryOrders" id="11" description="a query that only the example exchange answers, with OpenOrders">
    <field name="symbolId" id="1" type="int32"/>
  </sbe:message>

  <sbe:message name="OrderReport" id="20" description="the answer to every operation except a successful QueryTop">
    <field name="orderId" id="1" type="int64" description="the operation's order id, the new id after a successful replace, or 0 for none"/>
    <field name="originalOrderId" id="2" type="int64" description="the id of the replaced order, or 0 for none"/>
    <field name="remaining" id="3" type="int64" description="the order's quantity that now rests in the book"/>
    <field name="cancelled" id="4" type="int64" description="the order's cancelled quantity"/>
    <field name="originalRemaining" id="5" type="int64" description="the remaining quantity of the replaced order"/>
    <field name="symbolId" id="6" type="int32" description="-1 if not known"/>
    <field name="status" id="7" type="ReportStatus"/>
    <field name="rejectReason" id="8" type="RejectReason"/>
    <field name="cancelReason" id="9" type="CancelReason"/>
    <group name="fills" id="20" dimensionType="groupSizeEncoding" description="the fills in execution order; the taker is orderId">
      <field name="makerOrderId" id="21" type="int64"/>
      <field name="price" id="22" type="int64"/>
      <field name="quantity" id="23" type="int64"/>
      <field name="makerRemaining" id="24" type="int64" description="0 if the maker is completely filled"/>
    </group>
  </sbe:message>

  <sbe:message name="TopOfBook" id="21">
    <field name="bidPrice" id="1" type="int64" description="0 for no bids"/>
    <field name="bidQuantity" id="2" type="int64" description="the total quantity at the best bid"/>
    <field name="askPrice" id="3" type="int64" description="0 for no asks"/>
    <field name="askQuantity" id="4" type="int64"/>
    <field name="symbolId" id="5" type="int32"/>
    <field name="halted" id="6" type="BooleanType"/>
  </sbe:message>

  <sbe:message name="Depth" id="22" description="up to 1,000 price levels of a symbol; the stream 'book' has their changes">
    <field name="symbolId" id="1" type="int32"/>
    <field name="last" id="2" type="BooleanType" description="NO if the next page has more levels"/>
    <group name="levels" id="20" dimensionType="groupSizeEncoding" description="bids before asks, and the best price first">
      <field name="price" id="21" type="int64"/>
      <field name="quantity" id="22" type="int64" description="the total quantity at this price"/>
      <field name="side" id="23" type="Side"/>
    </group>
  </sbe:message>

  <sbe:message name="OpenOrders" id="23" description="the sender's resting orders in a symbol">
    <field name="symbolId" id="1" type="int32"/>
    <group name="orders" id="20" dimensionType="groupSizeEncoding" description="in ascending order of their ids">
      <field name="orderId" id="21" type="int64"/>
      <field name="price" id="22" type="int64"/>
      <field name="remaining" id="23" type="int64"/>
      <field name="side" id="24" type="Side"/>
    </group>
  </sbe:message>

  <sbe:message name="Trade" id="30" description="published on the stream 'trades' for each fill">
    <field name="makerOrderId" id="1" type="int64" description="the id of the resting order"/>
    <field name="takerOrderId" id="2" type="int64"/>
    <field name="price" id="3" type="int64"/>
    <field name="quantity" id="4" type="int64"/>
    <field name="symbolId" id="5" type="int32"/>
    <field name="takerSide" id="6" type="Side" description="the side of the aggressor"/>
  </sbe:message>

  <sbe:message name="PriceLevel" id="31" description="published on the stream 'book' when a price level changes">
    <field name="price" id="1" type="int64"/>
    <field name="quantity" id="2" type="int64" description="the new total quantity at this price; 0 if the level is empty"/>
    <field name="symbolId" id="3" type="int32"/>
    <field name="side" id="4" type="Side"/>
  </sbe:message>

  <sbe:message name="Execution" id="32" description="published on the stream 'executions' with an operation's effect on orders; many fills are split over several messages">
    <field name="orderId" id="1" type="int64" description="the operation's order id, or the new id for a replace"/>
    <field name="originalOrderId" id="2" type="int64" description="the id of the order that a replace refers to, or 0 for none"/>
    <field name="owner" id="3" type="int64" presence="optional" description="the order's owner"/>
    <field name="price" id="4" type="int64" description="the order's limit price"/>
    <field name="remaining" id="5" type="int64" description="the order's remaining quantity"/>
    <field name="cancelled" id="6" type="int64" description="the order's cancelled quantity"/>
    <field name="symbolId" id="7" type="int32"/>
    <field name="side" id="8" type="Side" description="the order's side; null if a replace was rejected because the order is unknown"/>
    <field name="status" id="9" type="ReportStatus" description="ACCEPTED, CANCELLED, REDUCED or REPLACED; REJECTED only for an order that came over a link"/>
    <field name="cancelReason" id="10" type="CancelReason"/>
    <field name="last" id="11" type="BooleanType" description="NO if the next message has more fills of this operation"/>
    <group name="fills" id="20" dimensionType="groupSizeEncoding" description="the fills in execution order; the taker is orderId">
      <field name="makerOrderId" id="21" type="int64"/>
      <field name="makerOwner" id="22" type="int64" presence="optional"/>
      <field name="price" id="23" type="int64"/>
      <field name="quantity" id="24" type="int64"/>
      <field name="makerRemaining" id="25" type="int64" description="0 if the maker is completely filled"/>
    </group>
  </sbe:message>

  <sbe:message name="OwnerReport" id="33" description="published to an order's owner for events that the entering session does not see in an answer">
    <field name="orderId" id="1" type="int64" description="the id of the owner's order"/>
    <field name="otherOrderId" id="2" type="int64" description="FILLED: the matched order; REPLACED: the new order id; REJECTED: the order that was to be replaced; otherwise 0"/>
    <field name="price" id="3" type="int64" description="FILLED: the trade price; REPLACED: the new limit price; otherwise the limit price"/>
    <field name="quantity" id="4" type="int64" description="the filled or cancelled quantity; REPLACED: the new quantity"/>
    <field name="remaining" id="5" type="int64" description="0 if the order is no longer live"/>
    <field name="symbolId" id="6" type="int32"/>
    <field name="side" id="7" type="Side" description="the side of the owner's order"/>
    <field name="what" id="8" type="OwnerEvent"/>
    <field name="cancelReason" id="9" type="CancelReason"/>
  </sbe:message>

  <sbe:message name="SnapshotBegin" id="40" description="the first frame of a snapshot">
    <field name="formatVersion" id="1" type="int32" description="1"/>
    <field name="maxSymbols" id="2" type="int32"/>
    <field name="maxOrders" id="3" type="int32"/>
    <field name="maxFills" id="4" type="int32"/>
    <field name="arrivals" id="5" type="int64" description="the number of orders that have ever rested in the book"/>
    <field name="fillCount" id="6" type="int64" description="the total number of fills"/>
    <field name="filledQuantity" id="7" type="int64" description="the total filled quantity, modulo 2^64"/>
    <field name="digest" id="8" type="int64" description="the digest of the entire state"/>
    <field name="haltedCount" id="9" type="int32" description="the number of halted symbols"/>
    <field name="orderCount" id="10" type="int32" description="the number of live orders"/>
  </sbe:message>

  <sbe:message name="SnapshotHalted" id="41" description="the halted symbols in ascending order; follows SnapshotBegin">
    <group name="symbols" id="20" dimensionType="groupSizeEncoding">
      <field name="symbolId" id="21" type="int32"/>
    </group>
  </sbe:message>

  <sbe:message name="SnapshotOrders" id="42" description="the orders by symbol, bids before asks, in price-time priority; follows SnapshotHalted">
    <group name="orders" id="20" dimensionType="groupSizeEncoding">
      <field name="orderId" id="21" type="int64"/>
      <field name="price" id="22" type="int64"/>
      <field name="remaining" id="23" type="int64"/>
      <field name="arrival" id="24" type="int64" description="numbers the orders from 1 as they are added to the book"/>
      <field name="symbolId" id="25" type="int32"/>
      <field name="side" id="26" type="Side"/>
    </group>
  </sbe:message>

  <sbe:message name="SnapshotOwners" id="43" description="the orders' owners, sorted like the orders; follows SnapshotOrders">
    <group name="owners" id="20" dimensionType="groupSizeEncoding">
      <field name="orderId" id="21" type="int64"/>
      <field name="owner" id="22" type="int64"/>
      <field name="sessionId" id="23" type="int64" description="the session that entered the order"/>
    </group>
  </sbe:message>
</sbe:messageSchema>
