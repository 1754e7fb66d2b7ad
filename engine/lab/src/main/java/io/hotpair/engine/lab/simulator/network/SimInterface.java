package io.hotpair.engine.lab.simulator.network;

import io.hotpair.engine.lab.simulator.base.SimRandom;

/** The network interface of one process. Each incarnation of a process has its own streams. */
public final class SimInterface {
  private final int endpoint;
  private final Channel[][] channels;
  private boolean isAlive = true;

  SimInterface(int endpoint, int endpoints) {
    this.endpoint = endpoint;
    channels = new Channel[StreamType.values().length][endpoints];
  }

  public int endpoint() {
    return endpoint;
  }

  boolean isAlive() {
    return isAlive;
  }

  Channel channel(StreamType type, int to) {
    return channels[type.ordinal()][to];
  }

  void channel(StreamType type, int to, Channel channel) {
    channels[type.ordinal()][to] = channel;
  }

  /** Handles a crash of the process. The most recent frames in flight may be lost. */
  public void die(SimRandom random, long nowNs) {
    isAlive = false;
    boolean isCut = random.happens(0.5);
    for (Channel[] ofType : channels) {
      for (Channel channel : ofType) {
        if (channel == null) {
          continue;
        }
        if (isCut) {
          channel.loseTail(random, nowNs);
        }
        channel.onSenderDied(nowNs);
      }
    }
  }
}
