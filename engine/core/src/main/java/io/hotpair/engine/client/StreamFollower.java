package io.hotpair.engine.client;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.internal.client.Following;
import io.hotpair.engine.internal.client.PairFinder;
import io.hotpair.engine.internal.host.Host;
import io.hotpair.engine.internal.output.OutputMerge;
import io.hotpair.engine.internal.protocol.identity.Lineage;
import io.hotpair.engine.internal.threads.CloseOnce;
import io.hotpair.engine.internal.threads.UseGuard;
import io.hotpair.transport.ClientTransport;
import io.hotpair.transport.ClusterId;
import io.hotpair.transport.FrameRejections;
import io.hotpair.transport.MediaDriverLauncher;
import io.hotpair.transport.sbe.AnswerStatus;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemNanoClock;

/**
 * Follows a stream of a service's outputs: trades, market data, a drop copy. It merges what both
 * replicas send, so each output comes once, in order, whichever of them dies; and asks for what it
 * missed. It has no session, offers nothing, and holds nobody up. A polled library, for one thread.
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
  private final Silence silence = new Silence(clock.nanoTime());
  private final PairFinder finder = new PairFinder();
  private final ClusterId cluster = new ClusterId((other, source) -> {});
  private final long followerId;
  private final ListenerTaker taker;
  private final ClientDriver usedDriver;
  private final MediaDriverLauncher driver;
  private final ClientTransport transport;
  private final Following following;
  private final OutputMerge merge;
  private final PositionFile positionFile;

  /** The cluster that the position came from; 0 if unknown. */
  private long clusterId;

  private boolean isFound;
  private boolean isAmbiguous;
  private String standstill;

  private StreamFollower(FollowerContext context) {
    taker = new ListenerTaker(context.listener, deliveries);
    String what = context.stream.isEmpty() ? "owner-" + context.owner : context.stream;
    positionFile =
        context.positionFile == null ? null : new PositionFile(context.positionFile, what);
    boolean isKept =
        positionFile != null && positionFile.number() > Math.max(0, context.lastNumber);
    clusterId = isKept ? positionFile.clusterId() : context.lastClusterId;
    Host host = Host.of(context.settings);
    usedDriver = ClientDriver.of(this, context.driver, host, context.errorHandler);
    driver = usedDriver.launcher();
    followerId = driver.newClientId();
    try {
      transport =
          ClientTransport.launchFollower(
              driver.aeron(),
              host.topology(),
              context.settings.get(Setting.INTERFACE),
              this::onFrame,
              new FrameRejections(),
              cluster);
    } catch (RuntimeException e) {
      CloseHelper.quietClose(positionFile);
      usedDriver.remove(this);
      throw e;
    }
    following =
        new Following(
            followerId,
            context.owner,
            context.stream,
            ClientContext.clusterName(context.settings),
            isKept ? positionFile.number() : context.lastNumber,
            isKept ? positionFile.epoch() : context.lastEpoch,
            taker,
            transport);
    merge = following.merge();
    taker.existing(merge::existing);
  }

  /**
   * Begins to follow.
   *
   * @param context settings, stream and listener; concluded here.
   * @return the follower.
   * @throws io.hotpair.transport.TransportException if the network cannot be opened.
   */
  public static StreamFollower follow(FollowerContext context) {
    context.conclude();
    return new StreamFollower(context);
  }

  /**
   * Hands over what has come, and says where this follower is.
   *
   * <p>If the listener throws, this method throws the same exception. The position stays before
   * that output, and the next poll delivers the output again.
   *
   * @return how much was done; 0 if the caller may idle, and after {@link #close}.
   */
  public int poll() {
    return poll(POLL_LIMIT);
  }

  /**
   * The same, for who takes so many and no more: the position counts only those.
   *
   * @param limit most outputs to hand over, 1 or more.
   * @return how much was done; 0 if the caller may idle.
   */
  public int poll(int limit) {
    if (!guard.enter()) {
      return 0;
    }
    try {
      int work = driver.invokeInARow() + receive(Math.min(limit, POLL_LIMIT));
      onTime(clock.nanoTime());
      if (positionFile != null) {
        positionFile.write(number(), epoch(), clusterId);
      }
      deliveries.throwFailure();
      return work;
    } finally {
      guard.exit();
    }
  }

  private int receive(int limit) {
    int count = deliveries.redeliver(limit);
    if (!deliveries.isClear()) {
      silence.reset(); // frames wait unread because of the listener
    }
    return count < limit && deliveries.isClear() ? count + transport.poll(limit - count) : count;
  }

  private void onTime(long nowNs) {
    silence.onPoll(nowNs);
    if (!isFound && finder.isDone(nowNs) && !isAmbiguous) {
      if (finder.isAmbiguous()) {
        isAmbiguous = true;
        taker.onStopped(finder.ambiguity());
      } else {
        onFound(finder.clusterId());
      }
    }
    if (!isAmbiguous) {
      following.onTime(nowNs);
    }
  }

  private void onFound(long foundId) {
    cluster.set(foundId);
    isFound = true;
    if (clusterId != 0 && merge.number() > 0 && Lineage.of(clusterId) != Lineage.of(foundId)) {
      merge.onRefused(
          "history differs from output 1 on: the position is from cluster "
              + ClusterId.text(clusterId)
              + ", and cluster "
              + ClusterId.text(foundId)
              + " was created anew and is unrelated to it. Check the settings. If that cluster is"
              + " the right one, undo the effects of all outputs, and start without a position");
    }
    clusterId = foundId;
  }

  /**
   * Returns the id of the cluster that sends the outputs. Store it with the position, and pass it
   * to {@link FollowerContext#after(long, long, long)}.
   *
   * @return the id from the stored position, or 0, until a node has responded.
   */
  public long clusterId() {
    return clusterId;
  }

  /**
   * Goes on behind another output than the last one: back, to be given some again, or forward.
   *
   * @param number of that one, 0 or more; 0 for all there are.
   * @param epoch of that one; 0 if it is not known.
   */
  public void goOnBehind(long number, long epoch) {
    if (!isAmbiguous) {
      deliveries.clear();
    }
    following.restart(number, epoch);
  }

  private void onFrame(
      int nodeId,
      AnswerStatus status,
      long toId,
      long number,
      long sequence,
      DirectBuffer payload,
      int offset,
      int length) {
    if (toId == followerId && status == AnswerStatus.TAKES_NOTHING) {
      standstill = payload.getStringWithoutLengthUtf8(offset, length);
    }
    if (toId != followerId || !Following.isAbout(status)) {
      return;
    }
    standstill = null;
    silence.reset();
    long nowNs = clock.nanoTime();
    if (isFound || status == AnswerStatus.OUTPUTS_REFUSED) {
      following.onFrame(nodeId, status, number, payload, offset, length, nowNs);
    } else {
      finder.onOpened(transport.answeringCluster(), transport.answeringSource(), nowNs);
    }
  }

  /**
   * The last output that was handed over.
   *
   * @return its number; 0 for none.
   */
  public long number() {
    KeptOutput next = deliveries.firstOutput();
    return next == null ? merge.number() : next.number() - 1;
  }

  /**
   * Epoch of that one.
   *
   * @return 0 if it is not known.
   */
  public long epoch() {
    KeptOutput next = deliveries.firstOutput();
    return next == null ? merge.epoch() : next.previousEpoch();
  }

  /**
   * Whether a node of the pair was heard.
   *
   * @return false until then.
   */
  public boolean isConnected() {
    return merge.ask() > 0;
  }

  /**
   * Why no node sends outputs yet: the pair waits for a node, for instance, or has another name or
   * key than this follower. It goes on by itself. After a first contact, it also reports five
   * seconds in which no node has responded.
   *
   * @return one sentence with the way out; null if no node has said so.
   */
  public String standstill() {
    if (standstill != null) {
      return standstill;
    }
    if (!isConnected()) {
      return driver.unheard();
    }
    return silence.isLong() && !isStopped() ? Silence.NO_NODE : null;
  }

  MediaDriverLauncher driver() {
    return driver;
  }

  /**
   * Whether nothing more comes.
   *
   * @return true once the listener was told why, and after {@link #close}.
   */
  public boolean isStopped() {
    boolean hasEnded = (isAmbiguous || merge.isStopped()) && deliveries.firstOutput() == null;
    return hasEnded || guard.isShut();
  }

  /**
   * Closes the network and the position file. Any thread may call it, more than once. It waits up
   * to 10 seconds for a poll on another thread. Called from the listener, it returns at once, and
   * the follower closes when that poll returns.
   */
  @Override
  public void close() {
    guard.shut();
    closer.closeWithin(guard.isEnteredByCaller() ? 0 : ClientDriver.CLOSE_TIMEOUT_NS);
  }

  private void release() {
    guard.awaitIdle();
    CloseHelper.quietCloseAll(transport, positionFile);
    usedDriver.remove(this);
  }
}
