package io.hotpair.engine.kernel.node.links;

import io.hotpair.engine.kernel.model.Lineage;
import io.hotpair.engine.kernel.outputs.OutputMerge;
import io.hotpair.engine.kernel.state.LinkSession;
import io.hotpair.engine.service.Outputs;
import io.hotpair.journal.record.OutputRecord;
import java.nio.ByteOrder;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Turns the outputs on another component's stream into operations of this component (O9). Every
 * member subscribes to the stream. The primary sequences the outputs, and the standbys queue them
 * like client operations. If outputs are lost on the way, the feed resubscribes from the position
 * in the replicated state. Used on the sequencing thread.
 */
final class LinkFeed implements OutputMerge.Taker {
  private static final int LIMIT = 512;
  private static final long BIND_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(100);

  private final String source;
  private final long sessionId;
  private final LinkStream stream;
  private final LinkIngress ingress;
  private final BiConsumer<String, String> stopped;
  private final int longest;
  private final LinkPosition position;
  private final UnsafeBuffer held =
      new UnsafeBuffer(new byte[Outputs.MAX_LENGTH + LinkSession.EPOCH_LENGTH]);
  private long heldNumber;
  private int heldLength;
  private boolean isFollowing;
  private boolean isStopped;
  private long taken;
  private long nextBindNs;

  /**
   * The number of the last output that was skipped because the source had deleted it before this
   * link started, or 0 if none was skipped.
   */
  private long goneTo;

  /**
   * Creates a feed.
   *
   * @param longest the maximum length of an operation, in bytes.
   */
  LinkFeed(
      String source,
      LinkStream stream,
      LinkIngress ingress,
      BiConsumer<String, String> stopped,
      int longest) {
    this.source = source;
    this.stream = stream;
    this.ingress = ingress;
    this.stopped = stopped;
    this.longest = longest;
    sessionId = LinkSession.idOf(source);
    position = new LinkPosition(sessionId);
  }

  LinkPosition position() {
    return position;
  }

  /** Stops reading the stream. The next poll resubscribes from the replicated position. */
  void pause() {
    isFollowing = false;
    heldNumber = 0;
    position.forget();
  }

  /** Processes the outputs that have arrived, and returns the amount of work done. */
  int poll(long nowNs) {
    if (isStopped || !ingress.openLink(sessionId, source)) {
      return 0;
    }
    if (isFollowing && heldNumber == 0 && ingress.hasDiscarded(sessionId, taken)) {
      pause();
    }
    if (!isFollowing) {
      if (!position.isKnown()) {
        return 0;
      }
      isFollowing = true;
      nextBindNs = nowNs;
      taken = position.number();
      stream.follow(taken, position.epoch(), this);
    }
    int work = 0;
    while (work < LIMIT && checkSource(nowNs) && offerHeld() && stream.poll(nowNs)) {
      work++;
    }
    return work;
  }

  /**
   * Returns whether the stream may be read. Its outputs wait until the replicated state names their
   * cluster. A restored source has the lineage of the original, and is checked by its epochs (O6).
   */
  private boolean checkSource(long nowNs) {
    long found = stream.clusterId();
    LinkPosition.Binding bound = position.binding();
    if (found == 0
        || bound == null
        || (bound.clusterId() != 0 && Lineage.of(bound.clusterId()) == Lineage.of(found))) {
      return true;
    }
    if (bound.isFinal()) {
      onStopped(
          String.format(
              Locale.ROOT,
              "history differs from output 1 on: this component has applied outputs of cluster %016x,"
                  + " and cluster %016x is a new cluster that does not continue it. Restore the source"
                  + " from a backup. To apply the new cluster's outputs from the first one"
                  + " instead, give the source component a new name",
              bound.clusterId(),
              found));
    } else if (nowNs - nextBindNs >= 0) {
      nextBindNs = nowNs + BIND_INTERVAL_NS;
      ingress.bindLink(sessionId, found);
    }
    return false;
  }

  private boolean offerHeld() {
    if (heldNumber != 0) {
      long before = goneTo == heldNumber - 1 ? 0 : heldNumber - 1;
      if (!ingress.onLinked(sessionId, before, heldNumber, held, heldLength)) {
        return false;
      }
      taken = heldNumber;
      heldNumber = 0;
    }
    return true;
  }

  @Override
  public void onOutput(OutputRecord output) {
    heldLength = output.length() + LinkSession.EPOCH_LENGTH;
    if (heldLength > longest) {
      onStopped(
          "output "
              + output.number()
              + " has "
              + output.length()
              + " bytes, which exceeds this component's maximum operation length. Raise"
              + " hotpair.operation.max.length to "
              + heldLength
              + " on all nodes of this component");
      return;
    }
    heldNumber = output.number();
    held.putBytes(0, output.buffer(), output.offset(), output.length());
    held.putLong(output.length(), output.epoch(), ByteOrder.LITTLE_ENDIAN);
  }

  /**
   * Handles outputs that the source has deleted. A new link skips them, and starts at the first
   * output that the source still has. A link that has already delivered outputs must not skip any,
   * so it stops.
   */
  @Override
  public boolean onGone(long from, long to) {
    goneTo = from == 1 ? to : 0;
    return from == 1;
  }

  @Override
  public void onStopped(String reason) {
    isStopped = true;
    stopped.accept(source, reason);
  }
}
