package io.hotpair.engine.internal.node;

import org.agrona.concurrent.NanoClock;

/**
 * On the primary: sends every record that is in the journal to the other members of the view, and
 * to a newcomer that has come close. While there is none, nothing is sent live: a newcomer gets all
 * records out of the journal, up to the newest, and would only have to receive and drop those that
 * are far ahead of it. What cannot be sent within a bound is skipped, so that a network that takes
 * nothing holds nothing up for good; followers see the gap and have it filled from the journal.
 * Sequencing thread.
 */
final class ReplicateStage {
  private final OperationRing ring;
  private final ReplicaProtocol protocol;
  private final PeerOutput output;
  private final NanoClock clock;
  private final StageObserver observer;
  private final long skipAfterNs;
  private final TurnLimit turn;
  private long position;
  private boolean isStalled;
  private long stalledSinceNs;

  /** A record that finds no room for longer than the bound is skipped. */
  ReplicateStage(
      StageTools tools,
      ReplicaProtocol protocol,
      PeerOutput output,
      NanoClock clock,
      long skipAfterNs) {
    ring = tools.ring();
    observer = tools.observer();
    turn = tools.turn();
    this.protocol = protocol;
    this.output = output;
    this.clock = clock;
    this.skipAfterNs = skipAfterNs;
    position = ring.replicated().get();
  }

  /**
   * Sends what is in the journal and not sent yet, for as long as this turn may take. Returns how
   * many slots it went over.
   */
  int poll() {
    return poll(false);
  }

  /** Sends all that is in the journal and not sent yet. */
  int pollAll() {
    return poll(true);
  }

  private int poll(boolean isWhole) {
    long journaled = ring.journaled().get();
    long first = position;
    boolean hasListener = protocol.hasListener();
    while (position < journaled && (isWhole || position == first || !turn.isOver())) {
      RingSlot slot = ring.slot(position + 1);
      boolean isToBeSent =
          hasListener
              && slot.state() == SlotState.JOURNALED
              && slot.epoch() == protocol.view().epoch();
      if (isToBeSent) {
        if (output.record(slot.buffer(), 0, slot.recordLength())) {
          observer.on(
              StageObserver.Stage.SENT, slot.sessionId(), slot.clientSequence(), slot.sequence());
        } else if (!isSkipDue()) {
          break;
        }
      }
      isStalled = false;
      position++;
    }
    if (position != first) {
      ring.replicated().set(position);
    }
    return (int) (position - first);
  }

  private boolean isSkipDue() {
    long nowNs = clock.nanoTime();
    if (!isStalled) {
      isStalled = true;
      stalledSinceNs = nowNs;
    }
    return nowNs - stalledSinceNs >= skipAfterNs;
  }
}
