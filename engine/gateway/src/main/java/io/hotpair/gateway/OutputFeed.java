package io.hotpair.gateway;

import io.hotpair.engine.client.ClusterProbe;
import io.hotpair.engine.client.FollowerContext;
import io.hotpair.engine.client.Output;
import io.hotpair.engine.client.OutputListener;
import io.hotpair.engine.client.StreamFollower;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/** Passes the outputs of a stream or an owner to a connection. Message n is output n. */
final class OutputFeed implements Upstream, OutputListener {
  private final Downstream downstream;
  private final Position from;
  private final FollowerContext context;
  private final ClusterProbe probe;
  private final SubscriberQueries asker;
  private final long responsesBeforeLogin;

  /** Null until the login is checked, because subscribing stops an owner's earlier subscriber. */
  private @Nullable StreamFollower follower;

  private int lineage;

  /** The number of the output before the first message, or -1 until a node has responded. */
  private long last = -1;

  OutputFeed(
      FollowerContext context,
      Position from,
      ClusterProbe probe,
      SubscriberQueries asker,
      Downstream downstream) {
    this.asker = asker;
    this.downstream = downstream;
    this.from = from;
    this.context = context;
    this.probe = probe;
    responsesBeforeLogin = probe.responses();
  }

  @Override
  public void onStillConnected() {
    if (follower != null || downstream.ending() != null) {
      return;
    }
    if (!hasToken() || (probe.responses() > 0 && !isTokenOfAnotherOutput())) {
      subscribe();
    } else if (probe.responses() > responsesBeforeLogin) {
      // An older response could be from a cluster that has since been replaced.
      onStopped(
          "The session field does not have this cluster's token of message "
              + (from.next() - 1)
              + ". The token changes with each message, so log in with the token of the last"
              + " Sequenced Data packet, not with the session from Login Accepted. If the client"
              + " did that, its position is from another cluster.");
    } else if (probe.standstill() != null) {
      subscribe(); // a node that cannot commit may still send outputs, and checks the token too
    }
  }

  private boolean hasToken() {
    return from.next() > 0 && from.token().isPresent();
  }

  private boolean isTokenOfAnotherOutput() {
    return HistoryToken.isOfAnotherOutput(
        from.token().getAsLong(), probe.lineage(), from.next() - 1, probe.epoch());
  }

  private void subscribe() {
    try {
      // The token can be decoded only after the subscriber has identified the cluster.
      follower = StreamFollower.follow(context.fromNow().listener(this));
    } catch (RuntimeException e) {
      // For example, this host has no shared memory or no file descriptors for another client.
      downstream.end(new Ending(Ending.Code.GATEWAY_FULL, String.valueOf(e.getMessage())));
    }
  }

  @Override
  public int poll() {
    if (follower == null) {
      return 0;
    }
    // Answers come first, so that outputs cannot keep taking the room that a long answer needs.
    int work = asker.poll() + follower.poll();
    if (last < 0 && follower.isConnected() && downstream.ending() == null) {
      seek(follower);
    }
    return work;
  }

  private void seek(StreamFollower connected) {
    lineage = connected.lineage();
    last = from.next() == 0 ? connected.number() : from.next() - 1;
    long epoch = hasToken() ? HistoryToken.epochOf(from.token().getAsLong(), lineage, last) : 0;
    if (epoch == 0 && last > 0 && last <= connected.number()) {
      // Read that output for its epoch, so that the client's first token identifies a history too.
      connected.goOnBehind(last - 1, 0);
    } else {
      connected.goOnBehind(last, epoch);
      accept(epoch);
    }
  }

  private void accept(long epoch) {
    downstream.accept(HistoryToken.ofOutput(lineage, last, epoch), last + 1);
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
      long token = HistoryToken.ofOutput(lineage, output.number(), output.epoch());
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
  public boolean query(long id, QueryKind kind, DirectBuffer query) throws RefusedException {
    return asker.submit(id, kind, query);
  }

  @Override
  public long operations() {
    return 0;
  }

  @Override
  public boolean isSettled() {
    return asker.queries().isEmpty();
  }

  @Override
  public long maxIdleNs() {
    return asker.maxIdleNs();
  }

  @Override
  public @Nullable String problem() {
    return follower == null ? null : follower.standstill();
  }

  @Override
  public void close() {
    CloseHelper.closeAll(follower, asker);
  }
}
