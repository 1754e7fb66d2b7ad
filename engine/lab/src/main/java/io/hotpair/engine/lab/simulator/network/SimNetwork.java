package io.hotpair.engine.lab.simulator.network;

import io.hotpair.engine.lab.simulator.base.SimRandom;
import io.hotpair.engine.lab.simulator.plan.RunParameters;
import io.hotpair.transport.sbe.ViewDecoder;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * The simulated network. Each stream is ordered, but messages of different streams can overtake
 * each other. Each direction of a link can be partitioned, which either drops messages or delays
 * them until the link is repaired.
 */
public final class SimNetwork {
  private static final long MAX_LATENCY_NS = 300_000_000;

  /**
   * The number of recent views that the network remembers for each endpoint. One of these views may
   * be delivered again after the endpoint's process restarts.
   */
  private static final int OLD_VIEWS = 48;

  private final int endpoints;
  private final RunParameters.Links links;
  private final long meanFaultNs;
  private final SimRandom random;
  private final Inbox[][] inboxes;
  private final boolean[][] isLosing;

  /** Indexed by receiver and then by sender, unlike the other tables. */
  private final boolean[][] isHeldAt;

  private final double[][] slowness;
  private final long[][] distanceNs;
  private final List<List<Frame>> sentViews = new ArrayList<>();
  private final boolean[][] isReliable;

  public SimNetwork(int endpoints, RunParameters parameters, SimRandom random) {
    this.endpoints = endpoints;
    links = parameters.links();
    meanFaultNs = parameters.meanFaultNs();
    this.random = random;
    isLosing = new boolean[endpoints][endpoints];
    isHeldAt = new boolean[endpoints][endpoints];
    isReliable = new boolean[endpoints][endpoints];
    slowness = new double[endpoints][endpoints];
    distanceNs = new long[endpoints][endpoints];
    inboxes = new Inbox[endpoints][StreamType.values().length];
    for (int i = 0; i < endpoints; i++) {
      for (int type = 0; type < inboxes[i].length; type++) {
        inboxes[i][type] = new Inbox(random, isHeldAt[i]);
      }
      sentViews.add(new ArrayList<>());
    }
  }

  public SimInterface join(int endpoint) {
    return new SimInterface(endpoint, endpoints);
  }

  public void send(SimInterface from, int to, Frame frame, long nowNs) {
    StreamType type = frame.stream();
    int at = from.endpoint();
    boolean isHealed = isReliable[at][to];
    if (isLosing[at][to] || (!isHealed && random.happens(links.lossRate()))) {
      return;
    }
    Channel channel = from.channel(type, to);
    if (channel == null) {
      channel = inboxes[to][type.ordinal()].open(from);
      from.channel(type, to, channel);
    }
    long latencyNs = links.leastLatencyNs() + random.about(links.moreLatencyNs());
    if (!isHealed) {
      if (random.happens(links.repairRate())) {
        latencyNs += random.about(links.repairNs());
      }
      latencyNs += (long) (latencyNs * slowness[at][to]);
    }
    latencyNs = Math.min(latencyNs + distanceNs[at][to], MAX_LATENCY_NS);
    channel.add(frame, nowNs + latencyNs);
    if (links.repeatRate() > 0 && frame.is(ViewDecoder.TEMPLATE_ID)) {
      List<Frame> views = sentViews.get(to);
      views.add(frame);
      if (views.size() > OLD_VIEWS) {
        views.remove(0);
      }
    }
    if (!isHealed && random.happens(links.repeatRate())) {
      long lateNs = nowNs + latencyNs + random.about(meanFaultNs);
      stray(at, type, to, List.of(frame), lateNs);
    }
  }

  /** Returns how many bytes of a stream its receiver has not read yet. */
  public long unreadBytes(SimInterface from, int to, StreamType type) {
    Channel channel = from.channel(type, to);
    return channel == null ? 0 : channel.unreadBytes();
  }

  /**
   * Delivers frames late and in order, outside their stream, as if they had taken a slower route.
   */
  public void stray(int from, StreamType type, int to, List<Frame> frames, long arrivalNs) {
    Channel channel = inboxes[to][type.ordinal()].open(new SimInterface(from, 0));
    channel.from().die(random, arrivalNs);
    frames.forEach(frame -> channel.add(frame, arrivalNs));
  }

  /**
   * Delivers the frames that have arrived at an endpoint, stream by stream, until the receiver
   * refuses one.
   */
  public int poll(int endpoint, StreamType type, int limit, long nowNs, Predicate<Frame> taker) {
    return inboxes[endpoint][type.ordinal()].poll(limit, nowNs, taker);
  }

  /** Sometimes delivers an old view to a process that has just started. */
  private void strayViews(int endpoint, long nowNs) {
    List<Frame> views = sentViews.get(endpoint);
    if (isReliable[endpoint][endpoint]
        || links.repeatRate() == 0
        || views.isEmpty()
        || !random.happens(0.5)) {
      return;
    }
    Frame view = views.get(random.below(views.size()));
    long arrivalNs = nowNs + random.about(links.moreLatencyNs());
    stray(endpoint, StreamType.CONTROL, endpoint, List.of(view), arrivalNs);
  }

  /**
   * Handles the start of a process at an endpoint. Frames that arrived before the start are lost.
   * Frames that are still in flight may reach the new process.
   */
  public void restart(int endpoint, long nowNs) {
    strayViews(endpoint, nowNs);
    for (Inbox inbox : inboxes[endpoint]) {
      inbox.onRestart(nowNs);
    }
  }

  public void cut(int from, int to, boolean isLost) {
    if (isLost) {
      isLosing[from][to] = true;
    } else {
      isHeldAt[to][from] = true;
    }
  }

  /** Adds a latency that no repair removes. */
  public void distance(int from, int to, long oneWayNs) {
    distanceNs[from][to] = oneWayNs;
  }

  public void slow(int from, int to, double factor) {
    slowness[from][to] = factor;
  }

  public void reconnect(int from, int to) {
    isLosing[from][to] = false;
    isHeldAt[to][from] = false;
    slowness[from][to] = 0;
  }

  /** Repairs a link, which neither loses nor repeats frames from now on. */
  public void makeReliable(int from, int to) {
    reconnect(from, to);
    isReliable[from][to] = true;
  }

  public boolean isBroken(int from, int to) {
    return isLosing[from][to] || isHeldAt[to][from];
  }

  /**
   * Returns the partitioned links. Each entry contains the endpoint numbers of the sender and the
   * receiver.
   */
  public List<String> brokenLinks() {
    List<String> broken = new ArrayList<>();
    for (int from = 0; from < endpoints; from++) {
      for (int to = 0; to < endpoints; to++) {
        if (isBroken(from, to)) {
          broken.add(from + ">" + to);
        }
      }
    }
    return broken;
  }

  public boolean isLosing(int from, int to) {
    return isLosing[from][to];
  }

  /** Repairs every link permanently. */
  public void heal() {

    for (int from = 0; from < endpoints; from++) {
      for (int to = 0; to < endpoints; to++) {
        makeReliable(from, to);
      }
    }
  }
}
