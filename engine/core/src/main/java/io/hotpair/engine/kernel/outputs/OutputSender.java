package io.hotpair.engine.kernel.outputs;

import io.hotpair.engine.kernel.state.AnswerChannel;
import io.hotpair.engine.kernel.state.OutputStreams;
import io.hotpair.engine.kernel.state.ReplicatedState;
import io.hotpair.engine.kernel.state.SendQueue;
import io.hotpair.journal.record.OutputRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.collections.Long2ObjectHashMap;

/**
 * Appends the service's outputs to the output log, and then sends them to the subscribers that are
 * caught up. Used on the apply thread unless a method states otherwise.
 */
public final class OutputSender {
  private static final long SILENT_NS = 5 * OutputMerge.FOLLOW_INTERVAL_NS;

  /**
   * The maximum number of excess subscribers that are tracked so that they can be sent a refusal.
   * Any further subscribers are ignored.
   */
  private static final int MAX_REFUSED = 64;

  private static final long STATUS_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(50);

  /**
   * The minimum interval between status messages grows by this much for each subscriber. Sending a
   * status to a thousand subscribers every 50 ms would take most of a node's time.
   */
  private static final long STATUS_SHARE_NS = TimeUnit.MILLISECONDS.toNanos(1);

  /**
   * The maximum number of outputs examined per duty cycle, for all subscribers together. The apply
   * thread may also be the thread that sends heartbeats. Without a limit, a burst of outputs to a
   * thousand subscribers could delay a heartbeat beyond the failure-detection timeout.
   */
  static final int MAX_PER_CYCLE = 4096;

  private static final int MAX_STATUS_REPEATS = 4;
  private static final long IDLE_STATUS_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(500);

  /** What the sender needs to know about the answers that this node sends. */
  public interface Clients {
    /** The state of a node that sends no answers. */
    Clients NONE = new Clients() {};

    /** Returns the answer channel of a subscriber that also has a session, or else null. */
    default AnswerChannel answerChannel(FollowRequest subscriber) {
      return null;
    }
  }

  /** The apply thread's state for one subscriber, regardless of which thread owns the feed. */
  private final class Follower extends SendQueue.Sender {
    private final AheadCheck ahead = new AheadCheck();
    private Feed feed;
    private FollowRequest latest;

    /** The newest {@link FollowRequest#ask} that the feed serves. */
    private int servedAsk;

    private boolean isLate;
    private boolean isRemoved;

    /** Whether the subscriber is listed in {@link #caughtUp}. */
    private boolean isCaughtUp;

    private String refusal;
    private long heardNs;
    private long reportedNumber = -1;
    private int statusRepeats;
    private long reportedAtNs;

    /**
     * Sends the stream's last output number to the subscriber. A new number is sent several times
     * in case of loss, and is then repeated at a lower rate.
     */
    void report(long last, long nowNs) {
      statusRepeats = last == reportedNumber ? statusRepeats + 1 : 0;
      reportedNumber = last;
      if (statusRepeats < MAX_STATUS_REPEATS || nowNs - reportedAtNs >= IDLE_STATUS_INTERVAL_NS) {
        reportedAtNs = nowNs;
        feed.sendStatus(last, rules);
      }
    }

    @Override
    protected int takeTurn() {
      return hasUnsent() ? send(this) : 0;
    }

    @Override
    protected boolean hasUnsent() {
      return !isLate && !isRemoved && !isCaughtUp && !feed.isStopped();
    }
  }

  private final OutputStreams streams;
  private final OutputLog log;
  private final AnswerChannel.Opener opener;
  private final LaggingFeeds late;
  private final LinkHolds holds;

  /**
   * The maximum number of subscribers. Further subscribers are refused, because each one costs
   * memory.
   */
  private final int maxFollowers;

  private final Queue<FollowRequest> requests = new ConcurrentLinkedQueue<>();
  private final List<Follower> followers = new ArrayList<>();
  private final Long2ObjectHashMap<Follower> byId = new Long2ObjectHashMap<>();
  private final SendQueue due = new SendQueue();

  /** The subscribers that have been sent all outputs, by stream id. Their feeds' positions lag. */
  private final Long2ObjectHashMap<List<Follower>> caughtUp = new Long2ObjectHashMap<>();

  private final RecentOutputs recent = new RecentOutputs();
  private final AtomicLong said = new AtomicLong();

  /**
   * The epoch that the watchdog has published since the last periodic check, or 0 if there was
   * none.
   */
  private final AtomicLong publishedEpoch = new AtomicLong();

  private Clients clients = Clients.NONE;
  private volatile int following;
  private long nextStatusNs;
  private int rules;
  private String lack;

  /** Creates a sender. The streams and the log are null if the service has no outputs. */
  public OutputSender(
      OutputStreams streams,
      OutputLog log,
      AnswerChannel.Opener opener,
      LaggingFeeds late,
      LinkHolds holds,
      int maxFollowers) {
    this.maxFollowers = maxFollowers;
    this.holds = holds;
    this.streams = streams;
    this.log = log;
    this.opener = opener;
    this.late = late;
  }

  /** Sets the source of information about this node's answers. Call this before the first poll. */
  public void clients(Clients value) {
    clients = value;
  }

  /** Handles the version of Hotpair's rules that has taken effect. */
  public void onRules(int hotpairRules) {
    rules = hotpairRules;
    if (log != null) {
      log.isPacking(hotpairRules >= ReplicatedState.OUTPUTS_ARE_PACKED);
    }
  }

  /** Repositions the log and the feeds after the state was restored from a snapshot. */
  public void onStateReplaced() {
    if (streams != null) {
      log.start(streams.position());
      said.lazySet(streams.position());
      // Feeds that the background thread owns are returned when it finds that the log has changed.
      followers.stream().filter(follower -> !follower.isLate).forEach(this::begin);
    }
  }

  /** Queues a subscriber's request. Thread-safe. */
  public void onFollow(FollowRequest request) {
    requests.add(request);
  }

  /** Notes the epoch of a view that the active watchdog has published. Thread-safe. */
  public void onCurrentEpoch(long epoch) {
    publishedEpoch.lazySet(epoch);
  }

  /** Handles an output that the service has published. */
  public void onOutput(OutputRecord output) {
    log.append(output);
    if (following > 0) {
      recent.put(output);
      List<Follower> waiting = caughtUp.get(output.stream());
      if (waiting != null && !waiting.isEmpty()) {
        wake(waiting, output.position());
      }
    }
  }

  private void wake(List<Follower> waiting, long position) {
    for (int i = 0; i < waiting.size(); i++) {
      Follower follower = waiting.get(i);
      follower.isCaughtUp = false;
      follower.feed.position(Math.max(follower.feed.position(), position - 1));
      due.add(follower);
    }
    waiting.clear();
  }

  /** Returns whether all published outputs are in the log. */
  public boolean isFlushed() {
    return log == null || log.isFlushed();
  }

  /** Appends the outputs that were collected since the last call to the log. */
  public void flush() {
    if (log != null) {
      log.flush();
      said.lazySet(streams.position());
    }
  }

  /**
   * Processes subscriber requests and sends pending outputs.
   *
   * @param clientRefusalReason the reason why new subscribers must be refused, or null if there is
   *     room.
   */
  public void poll(long nowNs, boolean isAnswering, String clientRefusalReason) {
    lack = clientRefusalReason;
    if (log != null) {
      log.flush(); // an output is logged before it is sent (O4)
    }
    for (FollowRequest request = requests.poll(); request != null; request = requests.poll()) {
      if (isAnswering) {
        onRequest(request, nowNs);
      }
    }
    for (Feed back = late.pollFinished(); back != null; back = late.pollFinished()) {
      onBack(back);
    }
    if (followers.isEmpty()) {
      return;
    }
    if (isAnswering) {
      due.poll(MAX_PER_CYCLE);
    }
    if (nowNs - nextStatusNs >= 0) {
      nextStatusNs = nowNs + Math.max(STATUS_INTERVAL_NS, followers.size() * STATUS_SHARE_NS);
      checkSubscribers(nowNs, isAnswering);
    }
  }

  /**
   * Sends a subscriber its new outputs, until there is back pressure. Returns the number of outputs
   * that were examined.
   */
  private int send(Follower follower) {
    Feed feed = follower.feed;
    feed.share(clients, follower.latest.number());
    long last = streams.lastNumber(feed.streamId());
    int count = 0;
    for (long position = feed.position() + 1;
        position <= streams.position() && feed.next() <= last;
        position++) {
      OutputRecord output = recent.get(position);
      if (output == null) {
        feed.flush();
        handOver(follower);
        return count + 1;
      }
      if (!feed.send(output)) {
        return count;
      }
      feed.position(position);
      count++;
    }
    if (feed.flush()) {
      follower.isCaughtUp = true;
      caughtUp.computeIfAbsent(feed.streamId(), id -> new ArrayList<>()).add(follower);
    }
    return count;
  }

  private void unlist(Follower follower) {
    follower.isCaughtUp = false;
    List<Follower> waiting = caughtUp.get(follower.feed.streamId());
    if (waiting != null) {
      waiting.remove(follower);
      if (waiting.isEmpty()) {
        caughtUp.remove(follower.feed.streamId());
      }
    }
  }

  private void handOver(Follower follower) {
    unlist(follower);
    long streamId = follower.feed.streamId();
    follower.isLate = true;
    follower.feed.stopSharing();
    late.take(
        new LaggingFeed(
            follower.feed,
            log,
            streams.lastNumber(streamId),
            streams.lastPosition(streamId),
            streams.epoch(),
            follower.ahead.isDiverged(follower.feed, streams)));
  }

  private void onBack(Feed back) {
    Follower follower = byId.get(back.request().followerId());
    if (follower == null || follower.feed != back) {
      back.close(); // the subscriber was removed in the meantime
      return;
    }
    follower.isLate = false;
    settle(follower);
    due.add(follower);
  }

  private void onRequest(FollowRequest request, long nowNs) {
    if (streams != null) {
      long last = streams.lastNumber(streamOf(request));
      holds.onFollow(request.followerId(), request.number(), last, streams.position());
    }
    Follower known = byId.get(request.followerId());
    if (known == null) {
      onNewSubscriber(request, nowNs);
      return;
    }
    known.heardNs = nowNs;
    known.latest = request;
    if (known.isLate && request.ask() > known.servedAsk) {
      if (known.feed.isAboutToServe(request)) {
        known.servedAsk = request.ask(); // a search of the log can outlast the subscriber's timeout
      } else {
        known.feed.giveUp(); // the feed returns at once, and restarts at the new position
      }
    }
    settle(known);
  }

  private void onNewSubscriber(FollowRequest request, long nowNs) {
    String noRoom = whyNoRoom(request);
    boolean isServed = request.ask() > 0; // another node serves it, and it can be added here later
    if (noRoom != null && (isServed || followers.size() >= maxFollowers + MAX_REFUSED)) {
      return;
    }
    if (followers.isEmpty()) {
      nextStatusNs = nowNs;
    }
    Follower follower = new Follower();
    follower.heardNs = nowNs;
    follower.latest = request;
    follower.servedAsk = request.ask();
    follower.feed =
        new Feed(
            request,
            streamOf(request),
            opener.open(request.responseStreamId(), request.responseChannel()));
    follower.refusal = noRoom == null ? whyRefused(request, follower.feed.streamId()) : noRoom;
    claim(follower);
    followers.add(follower);
    countServed();
    byId.put(request.followerId(), follower);
    settle(follower);
    begin(follower);
  }

  /**
   * Applies a subscriber's pending refusal or new request to its feed. Does nothing while the
   * background thread owns the feed, and is called again when the feed returns.
   */
  private void settle(Follower follower) {
    if (follower.isLate) {
      return;
    }
    follower.statusRepeats = 0;
    if (follower.refusal != null) {
      follower.feed.refuse(follower.refusal);
    } else if (follower.latest.ask() > follower.servedAsk) {
      follower.servedAsk = follower.latest.ask();
      follower.feed = follower.feed.restarted(follower.latest);
      follower.ahead.reset();
      begin(follower);
    }
  }

  /**
   * Starts serving a subscriber by handing its feed to the background thread. That thread checks
   * the subscriber's history against the output log.
   */
  private void begin(Follower follower) {
    if (!follower.isLate && !follower.feed.isStopped()) {
      handOver(follower);
    }
  }

  private long streamOf(FollowRequest request) {
    boolean isNamed = !request.streamName().isEmpty() && streams != null;
    return isNamed ? -1L - streams.names().indexOf(request.streamName()) : request.streamId();
  }

  /** The configured limit comes first, because more resources would not lift it. */
  private String whyNoRoom(FollowRequest request) {
    if (following >= maxFollowers) {
      return "the node has reached its limit of "
          + maxFollowers
          + " subscribers (hotpair.clients.max). Close unused subscribers";
    }
    return lack == null || sharesStream(request)
        ? null
        : "this node cannot accept another subscriber: " + lack;
  }

  /** A subscriber needs no further resources if another one is served at its address (G3). */
  private boolean sharesStream(FollowRequest request) {
    return followers.stream()
        .anyMatch(
            other ->
                other.refusal == null
                    && other.latest.responseStreamId() == request.responseStreamId()
                    && other.latest.responseChannel().equals(request.responseChannel()));
  }

  private String whyRefused(FollowRequest request, long streamId) {
    if (streams == null) {
      return "this cluster's service has no outputs";
    }
    boolean isUnknown = !request.streamName().isEmpty() && streamId == 0;
    return isUnknown
        ? "there is no stream '" + request.streamName() + "'. The streams are " + streams.names()
        : null;
  }

  /**
   * Ensures that each owner has only one subscriber. If two subscribers claim an owner, every node
   * keeps the one that started last and refuses the other.
   */
  private void claim(Follower newcomer) {
    for (Follower other : followers) {
      boolean isSameOwner =
          newcomer.feed.streamId() >= 0
              && newcomer.refusal == null
              && other.refusal == null
              && other.feed.streamId() == newcomer.feed.streamId();
      if (isSameOwner) {
        Follower former = isLater(other.latest, newcomer.latest) ? newcomer : other;
        Follower later = former == other ? newcomer : other;
        former.refusal =
            "another client has claimed owner "
                + newcomer.feed.streamId()
                + ", and listens on "
                + later.latest.responseChannel()
                + ". An owner can have only one client at a time";
        settle(former);
      }
    }
  }

  private static boolean isLater(FollowRequest one, FollowRequest other) {
    return one.startedNs() != other.startedNs()
        ? one.startedNs() > other.startedNs()
        : one.followerId() > other.followerId();
  }

  private void checkSubscribers(long nowNs, boolean isAnswering) {
    long currentEpoch = publishedEpoch.getAndSet(0);
    for (int i = followers.size() - 1; i >= 0; i--) { // an iterator would be allocated each time
      Follower follower = followers.get(i);
      if (nowNs - follower.heardNs > SILENT_NS) {
        followers.remove(i);
        byId.remove(follower.latest.followerId());
        giveUp(follower);
      } else if (isAnswering && !follower.isLate) {
        follower.report(statusFor(follower.feed), nowNs);
        checkHistory(follower, currentEpoch);
      }
    }
    countServed();
  }

  /** Returns the stream's last number. A probe has no stream, and gets the epoch instead. */
  private long statusFor(Feed feed) {
    if (streams == null) {
      return 0;
    }
    return feed.request().isProbe() ? streams.epoch() : streams.lastNumber(feed.streamId());
  }

  private void countServed() {
    int count = 0;
    for (int i = 0; i < followers.size(); i++) {
      count += followers.get(i).refusal == null ? 1 : 0;
    }
    following = count;
  }

  /**
   * Checks whether a subscriber's history has diverged from this node's. The check runs
   * periodically, because a subscriber may reconnect before this node has applied the first record
   * of a new epoch.
   */
  private void checkHistory(Follower follower, long currentEpoch) {
    if (streams == null || follower.feed.isStopped()) {
      return;
    }
    if (currentEpoch != 0) {
      follower.ahead.onCurrentEpoch(follower.feed, currentEpoch);
    }
    if (follower.ahead.isDiverged(follower.feed, streams)) {
      handOver(follower);
    }
  }

  /**
   * Returns the total number of outputs that the service has published, including those before a
   * restart. Thread-safe.
   */
  public long said() {
    return said.get();
  }

  /** Returns the number of subscribers that were not refused. Thread-safe. */
  public int following() {
    return following;
  }

  private void giveUp(Follower follower) {
    unlist(follower);
    follower.isRemoved = true;
    follower.feed.giveUp();
    if (!follower.isLate) {
      follower.feed.close();
    }
  }

  /**
   * Fsyncs the output log. This must happen before a snapshot becomes valid, because replay cannot
   * reproduce the outputs before a snapshot (O4). Call this on any thread except the apply thread.
   */
  public void force() {
    if (log != null) {
      log.force();
    }
  }

  /** Closes all channels. */
  public void close() {
    followers.forEach(this::giveUp);
    followers.clear();
    following = 0;
    byId.clear();
    if (log != null) {
      log.close();
    }
  }
}
