package io.hotpair.transport.streams;

import io.aeron.Subscription;
import io.aeron.logbuffer.FragmentHandler;
import io.hotpair.transport.message.MessageAdapter;

/**
 * Polls several subscriptions fairly, by rotating which subscription is polled first. Not
 * thread-safe.
 */
final class SubscriptionGroup {
  private final Subscription[] subscriptions;
  private int next;

  SubscriptionGroup(Subscription... subscriptions) {
    this.subscriptions = subscriptions;
  }

  int poll(FragmentHandler handler, int limitEach) {
    int count = subscriptions.length;
    int index = begin(count);
    int work = 0;
    for (int i = 0; i < count; i++) {
      work += subscriptions[index].poll(handler, limitEach);
      index = index + 1 == count ? 0 : index + 1;
    }
    return work;
  }

  int controlledPoll(MessageAdapter handler, int limitEach) {
    handler.reassembly().tidy();
    int count = subscriptions.length;
    int index = begin(count);
    int work = 0;
    for (int i = 0; i < count; i++) {
      work += subscriptions[index].controlledPoll(handler, limitEach);
      index = index + 1 == count ? 0 : index + 1;
    }
    return work;
  }

  private int begin(int count) {
    int index = next;
    next = index + 1 >= count ? 0 : index + 1;
    return index;
  }
}
