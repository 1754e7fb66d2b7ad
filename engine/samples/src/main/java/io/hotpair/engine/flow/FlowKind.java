package io.hotpair.engine.flow;

/** The service that a source's operations are intended for. */
public enum FlowKind {
  /** Operations of the order book service. */
  ORDERS,
  /** Operations of the key-value service. */
  KEY_VALUES,
  /** Recorded operations of any service, read from a file. */
  RECORDED
}
