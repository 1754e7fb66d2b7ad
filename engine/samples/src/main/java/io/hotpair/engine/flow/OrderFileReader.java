package io.hotpair.engine.flow;

/** Reads the events of an order file sequentially. */
interface OrderFileReader extends AutoCloseable {
  /**
   * Reads one event and passes it to the encoder. An event that produces no operation is skipped.
   *
   * @return false at the end of the file
   * @throws FlowException if the file is invalid or cannot be read
   */
  boolean next(OrderEncoder orders);

  /** Returns the number of events skipped so far. */
  long skipped();

  String symbolName(int symbolId);

  @Override
  void close();
}
