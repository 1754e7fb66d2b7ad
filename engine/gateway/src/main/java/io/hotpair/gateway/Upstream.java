package io.hotpair.gateway;

import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** A connection's client of the cluster. It passes what it receives to a {@link Downstream}. */
interface Upstream extends PacketReader.OperationHandler, AutoCloseable {
  /** Returns the amount of work done. May throw {@link Downstream.NoRoomException}. */
  int poll();

  /** Called during the login, whenever all input has been read and the connection is still open. */
  default void onStillConnected() {}

  /**
   * Called during the login ten times a second, if the input cannot show whether the client has
   * left.
   */
  default void onInconclusiveInput() {}

  /** Returns how long this may go without a poll while it is settled and receives nothing. */
  default long maxIdleNs() {
    return Long.MAX_VALUE;
  }

  /** Returns the number of operations that were passed to the cluster. */
  long operations();

  /** Returns whether the answer to every operation and query has reached the downstream. */
  boolean isSettled();

  /** Returns the time since the last sign of a working primary, if a login waits for one. */
  default OptionalLong silenceNs() {
    return OptionalLong.empty();
  }

  /** Returns why the cluster does not serve this client, or null if no cause is known. */
  @Nullable String problem();

  @Override
  void close();
}
