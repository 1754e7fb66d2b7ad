package io.hotpair.engine.simulation;

import java.util.ArrayDeque;
import java.util.Deque;

/** One ordered stream from one incarnation of a process to one endpoint. */
final class Channel {
  private final SimInterface from;
  private final Deque<Envelope> envelopes = new ArrayDeque<>();
  private long lastArrivalNs;

  private record Envelope(Frame frame, long arrivalNs) {}

  Channel(SimInterface from) {
    this.from = from;
  }

  SimInterface from() {
    return from;
  }

  void add(Frame frame, long arrivalNs) {
    lastArrivalNs = Math.max(lastArrivalNs, arrivalNs);
    envelopes.addLast(new Envelope(frame, lastArrivalNs));
  }

  /** Returns the next frame that has arrived, or null if there is none. */
  Frame peek(long nowNs) {
    Envelope first = envelopes.peekFirst();
    return first == null || first.arrivalNs() > nowNs ? null : first.frame();
  }

  void remove() {
    envelopes.pollFirst();
  }

  void loseUpTo(long arrivalNs) {
    while (!envelopes.isEmpty() && envelopes.peekFirst().arrivalNs() <= arrivalNs) {
      envelopes.pollFirst();
    }
  }

  void loseTail(SimRandom random, long nowNs) {
    int lost = envelopes.isEmpty() ? 0 : random.below(envelopes.size() + 1);
    while (lost-- > 0 && envelopes.peekLast().arrivalNs() > nowNs) {
      envelopes.pollLast();
    }
  }

  boolean isOver() {
    return !from.isAlive() && envelopes.isEmpty();
  }
}
