package io.hotpair.engine.lab.simulator.network;

import io.hotpair.engine.lab.simulator.base.SimRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** The channels of one stream type that lead to one endpoint. */
final class Inbox {
  private final List<Channel> channels = new ArrayList<>();
  private final SimRandom random;
  private final boolean[] isHeldFrom;

  /** No channel needs attention before this time. Most polls find nothing, and check only this. */
  private long dueNs = Long.MAX_VALUE;

  /**
   * Creates an empty inbox.
   *
   * @param isHeldFrom for each sender, whether a partition currently delays its frames.
   */
  Inbox(SimRandom random, boolean[] isHeldFrom) {
    this.random = random;
    this.isHeldFrom = isHeldFrom;
  }

  Channel open(SimInterface from) {
    Channel channel = new Channel(from, this);
    channels.add(channel);
    return channel;
  }

  /** Makes a poll at or after the given time inspect the channels. */
  void wakeAt(long atNs) {
    dueNs = Math.min(dueNs, atNs);
  }

  /** Delivers the frames that have arrived, channel by channel, and returns how many. */
  int poll(int limit, long nowNs, Predicate<Frame> taker) {
    int size = channels.size();
    int first = size <= 1 ? 0 : random.below(size);
    if (nowNs < dueNs) {
      return 0;
    }
    int left = limit;
    for (int i = first; i < first + size; i++) {
      left -= deliver(channels.get(i < size ? i : i - size), left, nowNs, taker);
    }
    dueNs = Long.MAX_VALUE;
    for (int i = channels.size() - 1; i >= 0; i--) {
      if (channels.get(i).isOver()) {
        channels.remove(i);
      } else {
        wakeAt(channels.get(i).nextArrivalNs());
      }
    }
    return limit - left;
  }

  private int deliver(Channel channel, int limit, long nowNs, Predicate<Frame> taker) {
    int count = 0;
    while (count < limit
        && channel.nextArrivalNs() <= nowNs
        && !isHeld(channel)
        && taker.test(channel.peek())) {
      channel.remove();
      count++;
    }
    return count;
  }

  /** Drops the frames that have arrived, and sometimes also those that are still in flight. */
  void onRestart(long nowNs) {
    for (Channel channel : channels) {
      if (!isHeld(channel)) {
        channel.loseUpTo(random.happens(0.7) ? nowNs : Long.MAX_VALUE);
      }
    }
    wakeAt(nowNs);
  }

  private boolean isHeld(Channel channel) {
    return isHeldFrom[channel.from().endpoint()];
  }
}
