package io.hotpair.engine.kernel.watchdog.ports;

import io.hotpair.engine.kernel.model.RegistrationRequest;
import io.hotpair.engine.kernel.model.RegistrationResponse;
import io.hotpair.engine.kernel.model.Timeline;
import io.hotpair.engine.protocol.View;

/**
 * Sends the watchdog's messages. No method may block. Lost messages are harmless, because all are
 * repeated.
 */
@FunctionalInterface
public interface ViewSender {
  /**
   * Sends the view to one process of a node; any other process ignores it (P2). A view with version
   * 0 is only a heartbeat.
   */
  void tell(View view, int nodeId, long incarnation);

  /** Like {@link #tell}, for a member that has the view. The inactive site may go without it. */
  default void remind(View view, int nodeId, long incarnation) {
    tell(view, nodeId, incarnation);
  }

  /** Flushes the views that were passed to {@link #tell} to the network at once. */
  default void flush() {}

  /**
   * Asks all nodes for their stored view. If {@code registerId} is not 0, also asks them to promise
   * to reject views from any lower ballot (W2). A node promises only if {@code timeline} covers its
   * own (R2).
   */
  default void ask(long registerId, Timeline timeline) {}

  /** Answers a request to register. */
  default void answer(RegistrationRequest request, RegistrationResponse answer) {}
}
