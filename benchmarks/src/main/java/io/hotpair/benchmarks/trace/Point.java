package io.hotpair.benchmarks.trace;

/** The points on an operation's path at which a process records a timestamp. */
enum Point {
  /** The client has offered the operation. */
  OFFERED,
  /** A node has received the operation from the client. */
  INGRESS,
  /** The primary has assigned the sequence number. */
  SEQUENCED,
  /** A standby has received the record. */
  RECEIVED,
  /** A node has appended the record to its journal. */
  JOURNALED,
  /** The primary has sent the record. */
  SENT,
  /** A standby has sent an ack that covers the record. */
  ACKED,
  /** A node knows that every member has appended the record. */
  COMMITTED,
  /** A node's service has applied the operation. */
  APPLIED,
  /** A node has sent the answer. */
  ANSWERED,
  /** The client has received the first answer. */
  HEARD;

  static final int COUNT = values().length;
}
