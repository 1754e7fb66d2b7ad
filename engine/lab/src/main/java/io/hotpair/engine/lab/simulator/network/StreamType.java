package io.hotpair.engine.lab.simulator.network;

/** The kinds of stream. Each stream is ordered, but there is no order between streams. */
public enum StreamType {
  CONTROL,
  ACKS,
  RECORDS,
  CATCH_UP,
  INGRESS,
  ANSWERS
}
