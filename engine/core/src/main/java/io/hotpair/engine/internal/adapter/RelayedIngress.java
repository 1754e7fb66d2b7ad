package io.hotpair.engine.internal.adapter;

import io.aeron.logbuffer.ControlledFragmentHandler;
import io.hotpair.engine.kernel.node.RelayInbox;
import io.hotpair.transport.frame.ClusterId;
import io.hotpair.transport.frame.FrameRejections;
import io.hotpair.transport.message.IngressAdapter;
import io.hotpair.transport.message.IngressHandler;
import java.util.function.BooleanSupplier;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Decodes the client frames that a standby has relayed, and passes them to the same kind of handler
 * as frames that arrive directly from clients. The standby has already checked the client's key.
 * Used on the sequencing thread.
 */
final class RelayedIngress {
  private final RelayInbox inbox;
  private final IngressAdapter decoder;
  private final UnsafeBuffer frame = new UnsafeBuffer(0, 0);
  private final BooleanSupplier delivery = this::deliver;

  RelayedIngress(RelayInbox inbox, IngressHandler clients) {
    this.inbox = inbox;
    // The catch-up stream has checked the cluster id.
    decoder =
        new IngressAdapter(clients, new FrameRejections(), new ClusterId((other, source) -> {}));
  }

  /** Handles a relayed frame. Returns false if there is no room now. */
  boolean onFrame(int standbyId, long sessionId, DirectBuffer buffer, int offset, int length) {
    frame.wrap(buffer, offset, length);
    return inbox.onRelayed(standbyId, sessionId, delivery);
  }

  private boolean deliver() {
    return decoder.onFrame(frame, 0, frame.capacity()) != ControlledFragmentHandler.Action.ABORT;
  }
}
