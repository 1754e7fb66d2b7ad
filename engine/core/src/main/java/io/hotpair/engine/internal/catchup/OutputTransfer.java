package io.hotpair.engine.internal.catchup;

import io.hotpair.engine.internal.output.OutputSender;
import io.hotpair.engine.internal.protocol.AdoptedView;
import io.hotpair.engine.internal.protocol.PeerMessage;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.NanoClock;

/**
 * The output log between two nodes (O4): who takes the primary's snapshot in place of records also
 * gets what those records had the service say, before the snapshot counts. Sequencing thread.
 */
final class OutputTransfer {
  private static final long WINDOW = 4096;
  private static final long PATIENCE_NS = 20_000_000;

  private final AdoptedView protocol;
  private final CatchUpOutput output;
  private final NanoClock clock;
  private final OutputSender outputs;

  /** Sends the log to others; null if there is none. */
  private final CatchUpServer server;

  private long askedTo;
  private long movedTo;
  private long movedAtNs;

  OutputTransfer(
      AdoptedView protocol,
      CatchUpOutput output,
      NanoClock clock,
      OutputSender outputs,
      CatchUpServer server) {
    this.protocol = protocol;
    this.output = output;
    this.clock = clock;
    this.outputs = outputs;
    this.server = server;
  }

  /** Whether the log has all up to a position; if not, more of it is asked for. */
  boolean isLevel(long position) {
    if (position == 0) {
      return true;
    }
    long held = outputs.copied(position);
    if (held >= position) {
      return true;
    }
    long nowNs = clock.nanoTime();
    boolean isStuck = held == movedTo && nowNs - movedAtNs > PATIENCE_NS;
    if (held != movedTo) {
      movedTo = held;
      movedAtNs = nowNs;
    }
    if (held >= askedTo || isStuck) {
      movedAtNs = nowNs;
      askedTo = Math.min(position, held + WINDOW);
      output.send(
          new PeerMessage.OutputsRequest(
              protocol.self(),
              protocol.view().primaryId(),
              protocol.view().epoch(),
              held + 1,
              askedTo));
    }
    return false;
  }

  /** The snapshot is about to count: the log is forced first. */
  void end() {
    outputs.endCopy();
  }

  /** A record of the primary's log; false if there is no room now. */
  boolean onRecord(DirectBuffer buffer, int offset, int length) {
    return !protocol.isOutside() || outputs.onCopy(buffer, offset, length);
  }

  /** The primary's log begins behind what this node asked for. */
  void onReply(PeerMessage.OutputsReply reply) {
    if (reply.epoch() == protocol.view().epoch()) {
      outputs.onFirstToCopy(reply.firstPosition());
    }
  }

  /** A follower asks for some of this node's log. */
  void onRequest(PeerMessage.OutputsRequest request) {
    if (server == null) {
      return;
    }
    long first = server.firstSequence();
    if (first > request.fromPosition()) {
      int nodeId = protocol.self().nodeId();
      output.send(new PeerMessage.OutputsReply(nodeId, request.from(), request.epoch(), first));
    }
    long from = Math.max(request.fromPosition(), first);
    long to = Math.max(from, request.toPosition());
    server.onRequest(
        new PeerMessage.CatchUpRequest(request.from(), request.toId(), request.epoch(), from, to));
  }

  /** Sends what followers asked for. */
  int poll(long nowNs) {
    return server == null ? 0 : server.poll(nowNs);
  }

  void close() {
    if (server != null) {
      server.close();
    }
  }
}
