package io.hotpair.engine.kernel.outputs;

import io.hotpair.engine.kernel.outputs.Subscriber.State;
import io.hotpair.engine.kernel.state.SendQueue;
import java.util.ArrayList;
import java.util.List;
import org.agrona.collections.Long2ObjectHashMap;
import org.jspecify.annotations.NullMarked;

/**
 * Makes the subscribers' state transitions, and gives a turn only to those that have outputs to
 * send. A subscriber of a quiet stream therefore costs a duty cycle nothing (G3). Used on the apply
 * thread.
 */
@NullMarked
final class SubscriberQueue {
  private final SendQueue sending = new SendQueue();
  private final Long2ObjectHashMap<List<Subscriber>> caughtUpByStream = new Long2ObjectHashMap<>();

  void move(Subscriber subscriber, State to) {
    assert subscriber.state.mayBecome(to)
        : "a feed cannot go from " + subscriber.state + " to " + to;
    subscriber.state = to;
    long streamId = subscriber.feed.streamId();
    switch (to) {
      case SENDING -> sending.add(subscriber);
      case CAUGHT_UP ->
          caughtUpByStream.computeIfAbsent(streamId, id -> new ArrayList<>()).add(subscriber);
      case LAGGING, REMOVED -> unlist(subscriber, streamId);
    }
  }

  private void unlist(Subscriber subscriber, long streamId) {
    List<Subscriber> caughtUp = caughtUpByStream.get(streamId);
    if (caughtUp != null) {
      caughtUp.remove(subscriber);
      if (caughtUp.isEmpty()) {
        caughtUpByStream.remove(streamId);
      }
    }
  }

  /** Wakes a stream's subscribers for the output at the given log position. */
  void onOutput(long streamId, long position) {
    List<Subscriber> caughtUp = caughtUpByStream.get(streamId);
    if (caughtUp == null) {
      return;
    }
    for (int i = 0; i < caughtUp.size(); i++) {
      Subscriber subscriber = caughtUp.get(i);
      subscriber.feed.position(Math.max(subscriber.feed.position(), position - 1));
      move(subscriber, State.SENDING);
    }
    caughtUp.clear(); // the list stays, so that the steady state allocates nothing
  }

  /** Has a subscriber's report retried in every duty cycle, if the stream has refused it. */
  void retryStatus(Subscriber subscriber) {
    if (subscriber.isStatusDue()) {
      sending.add(subscriber);
    }
  }

  /** Lets the subscribers send, until they have examined about {@code limit} outputs. */
  void poll(int limit) {
    sending.poll(limit);
  }
}
