package io.hotpair.engine.lab.simulator.network;

import io.hotpair.engine.lab.simulator.base.SimRandom;
import java.util.ArrayDeque;
import java.util.Deque;

/** One ordered stream from one incarnation of a process to one endpoint. */
final class Channel {
  private final SimInterface from;
  private final Inbox inbox;
  private final Deque<Envelope> envelopes = new ArrayDeque<>();
  private long nextArrivalNs = Long.MAX_VALUE;
  private long lastArrivalNs;
  private long unreadBytes;

  private record Envelope(Frame frame, long arrivalNs) {}

  Channel(SimInterface from, Inbox inbox) {
    this.from = from;
    this.inbox = inbox;
  }

  SimInterface from() {
    return from;
  }

  void add(Frame frame, long arrivalNs) {
    lastArrivalNs = Math.max(lastArrivalNs, arrivalNs);
    envelopes.addLast(new Envelope(frame, lastArrivalNs));
    unreadBytes += frame.length();
    nextArrivalNs = Math.min(nextArrivalNs, lastArrivalNs);
    inbox.wakeAt(nextArrivalNs);
  }

  /** Returns when the next frame arrives, or {@link Long#MAX_VALUE} if there is none. */
  long nextArrivalNs() {
    return nextArrivalNs;
  }

  /** Returns the next frame, which must exist. */
  long unreadBytes() {
    return unreadBytes;
  }

  Frame peek() {
    return envelopes.getFirst().frame();
  }

  void remove() {
    unreadBytes -= envelopes.removeFirst().frame().length();
    onRemoved();
  }

  void loseUpTo(long arrivalNs) {
    while (!envelopes.isEmpty() && nextArrivalNs <= arrivalNs) {
      remove();
    }
  }

  void loseTail(SimRandom random, long nowNs) {
    int lost = envelopes.isEmpty() ? 0 : random.below(envelopes.size() + 1);
    while (lost-- > 0 && envelopes.peekLast().arrivalNs() > nowNs) {
      unreadBytes -= envelopes.removeLast().frame().length();
    }
    onRemoved();
  }

  private void onRemoved() {
    nextArrivalNs = envelopes.isEmpty() ? Long.MAX_VALUE : envelopes.getFirst().arrivalNs();
  }

  /** Lets the inbox discard this channel as soon as it is empty. */
  void onSenderDied(long nowNs) {
    inbox.wakeAt(nowNs);
  }

  boolean isOver() {
    return !from.isAlive() && envelopes.isEmpty();
  }
}
