package io.hotpair.engine.client;

import io.hotpair.engine.internal.client.ClientWire;
import io.hotpair.engine.internal.client.Deliveries;
import io.hotpair.engine.internal.client.PositionFile;
import io.hotpair.engine.internal.client.SilenceNotices;
import io.hotpair.engine.internal.host.Host;
import io.hotpair.engine.internal.threads.CloseOnce;
import io.hotpair.engine.internal.threads.Interrupts;
import io.hotpair.engine.internal.threads.UseGuard;
import io.hotpair.engine.kernel.client.ClusterFinder;
import io.hotpair.engine.kernel.client.Reply;
import io.hotpair.engine.kernel.client.Subscriber;
import io.hotpair.engine.kernel.client.Subscription;
import io.hotpair.engine.kernel.model.Lineage;
import io.hotpair.engine.kernel.outputs.OutputMerge;
import io.hotpair.transport.driver.MediaDriverLauncher;
import org.agrona.CloseHelper;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemNanoClock;

/**
 * A polling subscriber to a stream of a service's outputs, such as trades, market data or a drop
 * copy.
 *
 * <p>The subscriber merges the outputs from both replicas, and requests any outputs that it has
 * missed. It delivers each output once and in order, even if a replica fails. A subscriber has no
 * session, sends no operations, and never slows down the cluster.
 *
 * <p>Call all methods from one thread, and call {@link #poll()} continuously. Only {@link #close}
 * may be called from any thread.
 *
 * <pre>{@code
 * FollowerContext context = new FollowerContext().streamName("trades").settings(settings)
 *     .after(number, epoch).listener(output -> store(output));
 * try (StreamFollower follower = StreamFollower.follow(context)) {
 *   while (isRunning) {
 *     idle.idle(follower.poll());
 *   }
 * }
 * }</pre>
 */
public final class StreamFollower implements AutoCloseable {
  private static final int POLL_LIMIT = 1024;

  private final UseGuard guard = new UseGuard();
  private final CloseOnce closer = new CloseOnce(this::release);
  private final Deliveries deliveries = new Deliveries(guard::isShut);
  private final NanoClock clock = SystemNanoClock.INSTANCE;

  private final ClientDriver usedDriver;
  private final MediaDriverLauncher driver;
  private final ClientWire wire;
  private final Subscription subscription;
  private final Subscriber subscriber;
  private final OutputMerge merge;
  private final PositionFile positionFile;

  private StreamFollower(FollowerContext context) {
    long startedNs = context.nextStartedNs();

    String what = context.stream.isEmpty() ? "owner-" + context.owner : context.stream;
    positionFile =
        context.positionFile == null ? null : new PositionFile(context.positionFile, what);
    boolean isKept =
        positionFile != null
            && positionFile.hasPosition()
            && positionFile.number() > context.lastNumber;
    long clusterId = isKept ? positionFile.clusterId() : context.lastClusterId;
    Host host = Host.ofClient(context.settings);
    usedDriver =
        ClientDriver.of(this, context.driver, host, context.errorHandler, context.timelines);
    driver = usedDriver.launcher();
    Subscription.Request request =
        new Subscription.Request(driver.newClientId(), startedNs, context.owner, context.stream);
    try {
      wire = usedDriver.connect(context.settings, host, false, this::onReply, context.wakeUp);
    } catch (RuntimeException e) {
      CloseHelper.quietClose(positionFile);
      usedDriver.remove(this);
      throw e;
    }
    merge =
        OutputListenerAdapter.merge(
            isKept ? positionFile.number() : context.lastNumber,
            isKept ? positionFile.epoch() : context.lastEpoch,
            context.listener,
            deliveries);
    subscription = new Subscription(request, merge, wire);
    subscriber =
        new Subscriber(subscription, clusterId, wire, ClusterFinder.LISTEN_NS, clock.nanoTime());
  }

  /**
   * Validates the context and starts a subscriber, without waiting for the cluster.
   *
   * @throws io.hotpair.transport.TransportException if the network cannot be opened.
   */
  public static StreamFollower follow(FollowerContext context) {
    context.conclude();
    return Interrupts.deferredDuring(() -> new StreamFollower(context));
  }

  /**
   * Delivers received outputs to the listener, and reports this subscriber's position to the nodes.
   *
   * <p>If the listener throws an exception, this method throws the same exception. The position
   * does not advance, and the next poll delivers the output again.
   *
   * @return the amount of work done. The result is 0 if the caller may idle, and after {@link
   *     #close}.
   */
  public int poll() {
    return poll(POLL_LIMIT);
  }

  /**
   * Polls like {@link #poll()}, but delivers at most {@code limit} outputs. The position advances
   * only past the delivered outputs.
   *
   * @param limit the maximum number of outputs, 1 or more.
   * @return the amount of work done, or 0 if the caller may idle.
   */
  public int poll(int limit) {
    if (!guard.enter()) {
      return 0;
    }
    try {
      int work = usedDriver.isPolled() ? 0 : driver.invokeInARow();
      work += receive(Math.min(limit, POLL_LIMIT));
      long nowNs = clock.nanoTime();
      if (!deliveries.isClear()) {
        subscriber.onListenerBlocked(nowNs);
      }
      subscriber.onTime(nowNs);
      storePosition();
      deliveries.throwFailure();
      return work;
    } finally {
      guard.exit();
    }
  }

  private void storePosition() {
    // A subscriber that starts at the newest output has no position until a node responds.
    if (positionFile != null && (isConnected() || number() > 0)) {
      positionFile.write(number(), epoch(), clusterId());
    }
  }

  private int receive(int limit) {
    int count = deliveries.redeliver(limit);
    // A frame may hold more outputs than the limit allows, so frames are read one at a time.
    while (count < limit && deliveries.isClear()) {
      if (positionFile != null && !positionFile.hasPosition()) {
        storePosition(); // before the first output, so that no restart begins at a later one
      }
      if (subscription.hasUndelivered()) {
        count += subscription.deliver(limit - count, clock.nanoTime());
      } else if (wire.poll(1) == 0) {
        break;
      } else if (!subscription.hasUndelivered()) {
        count++;
      }
    }
    return count;
  }

  /**
   * Returns the id of the cluster that sends the outputs. Store it with the position, and pass it
   * to {@link FollowerContext#after(long, long, long)}. Until a node has responded, the result is
   * the id from the stored position, or 0 if there is none.
   */
  public long clusterId() {
    return subscriber.clusterId();
  }

  /**
   * Returns the part of {@link #clusterId} that a restore keeps. Epochs can be compared only within
   * one lineage.
   */
  public int lineage() {
    return Lineage.of(clusterId());
  }

  /**
   * Returns the epoch of the cluster's last loss of history, as in {@link
   * io.hotpair.engine.service.HistoryLoss#epoch}. Before the first loss, it is the first epoch in
   * which the cluster tracked losses.
   *
   * <p>During {@link OutputListener#onOutput}, the result is that of the node that has sent the
   * output. Two outputs with the same {@link #clusterId}, loss epoch and number are then equal,
   * unless an operator has accepted a replay with other results.
   *
   * @return the epoch, or 0 if it is unknown: until a node has responded, and briefly after a loss.
   */
  public long lossEpoch() {
    return subscription.lossEpoch();
  }

  /**
   * Seeks to another position in the stream. Seek backward to receive outputs again, or forward to
   * skip outputs.
   *
   * @param number the number of the output after which delivery continues, or 0 to receive all
   *     available outputs.
   * @param epoch the epoch of that output, or 0 if it is unknown.
   */
  public void goOnBehind(long number, long epoch) {
    if (!subscriber.isAmbiguous()) {
      deliveries.clear();
    }
    subscription.restart(number, epoch);
  }

  private void onReply(Reply reply) {
    subscriber.onReply(reply, clock.nanoTime());
  }

  /** Returns the number of the last delivered output, or 0 if there is none. */
  public long number() {
    Deliveries.WaitingOutput next = deliveries.firstOutput();
    return next == null ? merge.number() : next.number() - 1;
  }

  /** Returns the epoch of the last delivered output, or 0 if it is unknown. */
  public long epoch() {
    Deliveries.WaitingOutput next = deliveries.firstOutput();
    return next == null ? merge.epoch() : next.previousEpoch();
  }

  /** Returns whether a node of the cluster has responded to this subscriber. */
  public boolean isConnected() {
    return merge.ask() > 0;
  }

  /**
   * Returns the reason why no node is sending outputs. For example, the cluster is waiting for a
   * node, or the subscriber has the wrong cluster name or key. After the first contact, five
   * seconds without a response also count as a stall. The subscriber resumes by itself when the
   * stall ends.
   *
   * @return the cause and the remedy, or null if no stall is known.
   */
  public String standstill() {
    if (subscriber.stall() != null) {
      return subscriber.stall();
    }
    if (!isConnected()) {
      String keys = driver.unheard();
      return keys != null ? keys : wire.whyUnanswered(subscriber.silenceNs());
    }
    return subscriber.isSilent() && !isStopped() ? SilenceNotices.NO_NODE : null;
  }

  MediaDriverLauncher driver() {
    return driver;
  }

  /**
   * Returns whether the subscription has ended. This is the case after {@link
   * OutputListener#onStopped} has been called, and after {@link #close}.
   */
  public boolean isStopped() {
    boolean hasEnded =
        (subscriber.isAmbiguous() || merge.isStopped()) && deliveries.firstOutput() == null;
    return hasEnded || guard.isShut();
  }

  /**
   * Releases the network resources and closes the position file.
   *
   * <p>Any thread may call this method, more than once. It waits up to 10 seconds for a poll on
   * another thread. If the listener calls it, it returns at once, and the subscriber closes when
   * the current poll returns.
   */
  @Override
  public void close() {
    guard.shut();
    closer.closeWithin(guard.isEnteredByCaller() ? 0 : ClientDriver.CLOSE_TIMEOUT_NS);
  }

  /** Prevents further calls of the listener, even within a running poll. Thread-safe. */
  void stopDelivering() {
    guard.shut();
  }

  private void release() {
    guard.awaitIdle();
    CloseHelper.quietCloseAll(wire, positionFile);
    usedDriver.remove(this);
  }
}
