package io.hotpair.engine.simulation;

/** The kinds of stream. Each stream is ordered, but there is no order between streams. */
enum StreamType {
  CONTROL,
  ACKS,
  RECORDS,
  CATCH_UP,
  INGRESS,
  ANSWERS
}
