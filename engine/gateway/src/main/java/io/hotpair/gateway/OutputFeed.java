package io.hotpair.gateway;

import io.hotpair.engine.client.FollowerContext;
import io.hotpair.engine.client.Output;
import io.hotpair.engine.client.OutputListener;
import io.hotpair.engine.client.StreamFollower;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/** Passes the outputs of a stream or an owner to a connection. Message n is output n. */
final class OutputFeed implements Upstream, OutputListener {
  private final Downstream downstream;
  private final Position from;
  private final StreamFollower follower;

  /** The number of the output before the first message, or -1 until a node has responded. */
  private long last = -1;

  OutputFeed(FollowerContext context, Position from, Downstream downstream) {
    this.downstream = downstream;
    this.from = from;
    // The token can be decoded only after the cluster has been identified.
    follower = StreamFollower.follow(context.fromNow().listener(this));
  }

  @Override
  public int poll() {
    int work = follower.poll();
    if (last < 0 && follower.isConnected() && downstream.ending() == null) {
      seek();
    }
    return work;
  }

  private void seek() {
    last = from.next() == 0 ? follower.number() : from.next() - 1;
    long epoch =
        from.next() == 0 || from.token().isEmpty()
            ? 0
            : HistoryToken.epochOf(from.token().getAsLong(), follower.lineage(), last);
    if (epoch == 0 && last > 0 && last <= follower.number()) {
      // Read that output for its epoch, so that the client's first token identifies a history too.
      follower.goOnBehind(last - 1, 0);
    } else {
      follower.goOnBehind(last, epoch);
      accept(epoch);
    }
  }

  private void accept(long epoch) {
    downstream.accept(HistoryToken.ofOutput(follower.lineage(), last, epoch), last + 1);
  }

  @Override
  public void onOutput(Output output) {
    if (downstream.ending() != null) {
      return;
    }
    if (output.number() != (downstream.isAccepted() ? downstream.next() : last)) {
      throw new IllegalStateException("output " + output.number() + " is out of turn");
    }
    if (downstream.isAccepted()) {
      long token = HistoryToken.ofOutput(follower.lineage(), output.number(), output.epoch());
      downstream.send(token, output.buffer(), output.offset(), output.length());
    } else {
      accept(output.epoch());
    }
  }

  /** Continues only if the client needs none of the expired outputs. */
  @Override
  public boolean onGone(long first, long to) {
    boolean isHarmless = to == last && !downstream.isAccepted() && downstream.ending() == null;
    if (isHarmless) {
      accept(0);
    }
    return isHarmless;
  }

  @Override
  public void onStopped(String reason) {
    downstream.end(new Ending(Ending.Code.SUBSCRIPTION_STOPPED, reason));
  }

  @Override
  public boolean offer(long number, DirectBuffer buffer, int offset, int length)
      throws RefusedException {
    throw new RefusedException(
        Ending.Code.PROTOCOL_ERROR,
        "This user subscribes to outputs. Send operations as a user that has a session.");
  }

  @Override
  public long operations() {
    return 0;
  }

  @Override
  public boolean isSettled() {
    return true;
  }

  @Override
  public @Nullable String problem() {
    return follower.standstill();
  }

  @Override
  public void close() {
    follower.close();
  }
}
