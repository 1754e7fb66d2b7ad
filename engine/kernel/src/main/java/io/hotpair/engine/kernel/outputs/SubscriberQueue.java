package io.hotpair.engine.kernel.outputs;

import io.hotpair.engine.kernel.model.Capacities;
import io.hotpair.engine.kernel.model.Capacity;
import io.hotpair.engine.kernel.model.Limit;
import io.hotpair.engine.kernel.outputs.Subscriber.State;
import io.hotpair.engine.kernel.state.SendQueue;
import io.hotpair.journal.record.OutputRecord;
import org.agrona.collections.Long2ObjectHashMap;

/**
 * Makes the subscribers' state transitions, and gives a turn only to those that have outputs to
 * send. A subscriber of a quiet stream therefore costs a duty cycle nothing (G3), and an output
 * without a subscriber costs one lookup. Used on the apply thread.
 */
final class SubscriberQueue {
  final PackSlab slab;
  private final int packBytes;
  private final SendQueue sending = new SendQueue();
  private final Long2ObjectHashMap<StreamPacks> byStream = new Long2ObjectHashMap<>();

  SubscriberQueue(Capacities capacities) {
    slab = new PackSlab(capacities.get(Capacity.PACK_SLAB_BYTES));
    packBytes = capacities.get(Capacity.OUTPUT_PACK_BYTES).intValue();
  }

  /** Returns a stream's packs for a new subscriber, which holds them until it is removed. */
  StreamPacks join(long streamId) {
    StreamPacks packs = byStream.computeIfAbsent(streamId, id -> new StreamPacks(slab, packBytes));
    packs.subscribers++;
    return packs;
  }

  void move(Subscriber subscriber, State to) {
    assert subscriber.state.mayBecome(to)
        : "a feed cannot go from " + subscriber.state + " to " + to;
    subscriber.state = to;
    StreamPacks packs = subscriber.packs;
    switch (to) {
      case SENDING -> sending.add(subscriber);
      case CAUGHT_UP -> packs.caughtUp.add(subscriber);
      case LAGGING, REMOVED -> packs.caughtUp.remove(subscriber);
    }
    if (to == State.REMOVED && --packs.subscribers == 0) {
      byStream.remove(subscriber.feed.streamId());
    }
  }

  /** Gives a turn to a subscriber that is new, or has moved to another position. */
  void resume(Subscriber subscriber) {
    if (subscriber.state == State.CAUGHT_UP) {
      subscriber.packs.caughtUp.remove(subscriber);
      move(subscriber, State.SENDING);
    } else {
      sending.add(subscriber);
    }
  }

  /** Packs an output for its stream's subscribers, and wakes them. */
  void onOutput(OutputRecord output) {
    StreamPacks packs = byStream.get(output.stream());
    if (packs == null) {
      return;
    }
    packs.add(output);
    for (int i = 0; i < packs.caughtUp.size(); i++) {
      move(packs.caughtUp.get(i), State.SENDING);
    }
    packs.caughtUp.clear();
  }

  /** Drops all packs, because a snapshot has replaced the state. */
  void onStateReplaced() {
    slab.clear();
    byStream.values().forEach(StreamPacks::clear);
  }

  /** Has a subscriber's report retried in every duty cycle, if the stream has refused it. */
  void retryStatus(Subscriber subscriber) {
    if (subscriber.isStatusDue()) {
      sending.add(subscriber);
    }
  }

  /** Lets the subscribers send, until they have sent about {@code limit} outputs. */
  void poll(Limit limit) {
    if (sending.poll(limit.intValue()) >= limit.value()) {
      limit.onReached();
    }
  }
}
