package io.hotpair.engine.internal.catchup;

import io.hotpair.engine.internal.protocol.AdoptedView;
import io.hotpair.engine.internal.protocol.NodeIds;
import io.hotpair.engine.internal.protocol.PeerMessage;
import io.hotpair.journal.Journal;
import io.hotpair.journal.JournalCursor;
import io.hotpair.journal.JournalException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * On the primary: sends records out of its journal to followers that asked (P8 a), a few in each
 * duty cycle, so that the live stream is not held up. Sequencing thread.
 */
final class CatchUpServer {
  /**
   * A few hundred microseconds' work. Where threads share cores a node has some hundred turns a
   * second, so this bounds how fast a follower catches up.
   */
  private static final int LIMIT = 512;

  /**
   * To open a cursor takes milliseconds, in which everybody waits. A follower whose thread had no
   * core for a while asks several times a second.
   */
  private static final long IDLE_NS = TimeUnit.SECONDS.toNanos(10);

  private final Journal journal;
  private final AdoptedView protocol;
  private final CatchUpOutput output;
  private final BooleanSupplier isTurnOver;
  private final Follower[] followers = new Follower[NodeIds.MAX];
  private int active;

  private static final class Follower {
    private final int nodeId;
    private long incarnation;
    private JournalCursor cursor;
    private long next;
    private long end;
    private boolean isRecordWaiting;
    private long servedAtNs;

    Follower(int nodeId) {
      this.nodeId = nodeId;
    }
  }

  /** The turn bounds {@link #poll}: records that are long, or on the disk only, take their time. */
  CatchUpServer(
      Journal journal, AdoptedView protocol, CatchUpOutput output, BooleanSupplier isTurnOver) {
    this.journal = journal;
    this.protocol = protocol;
    this.output = output;
    this.isTurnOver = isTurnOver;
  }

  /** A follower asks for records. */
  void onRequest(PeerMessage.CatchUpRequest request) {
    int followerId = request.from().nodeId();
    long fromSequence = request.fromSequence();
    boolean isServed =
        NodeIds.isValid(followerId)
            && protocol.isSequencing()
            && request.epoch() == protocol.view().epoch()
            && fromSequence >= journal.firstSequence()
            && fromSequence <= journal.lastSequence() + 1;
    if (!isServed) {
      return;
    }
    Follower follower = followers[followerId];
    if (follower == null) {
      follower = new Follower(followerId);
      followers[followerId] = follower;
    }
    boolean isContinued =
        follower.cursor != null
            && follower.incarnation == request.from().incarnation()
            && fromSequence == follower.end + 1;
    if (!isContinued && !begin(follower, fromSequence)) {
      return;
    }
    follower.incarnation = request.from().incarnation();
    follower.end = request.toSequence();
  }

  private boolean begin(Follower follower, long fromSequence) {
    try {
      if (follower.cursor == null) {
        follower.cursor = journal.cursor(fromSequence);
        active++;
      } else {
        follower.cursor.seek(fromSequence);
      }
    } catch (IllegalArgumentException | JournalException e) {
      if (fromSequence < journal.firstSequence()) {
        close(follower);
        return false; // it was pruned just now
      }
      throw e;
    }
    follower.isRecordWaiting = false;
    follower.next = fromSequence;
    return true;
  }

  /** The first record that a follower still reads; {@link Long#MAX_VALUE} if none does. */
  long heldFrom() {
    long least = Long.MAX_VALUE;
    if (active > 0) {
      for (Follower follower : followers) {
        if (follower != null && follower.cursor != null && follower.next <= follower.end) {
          least = Math.min(least, follower.next);
        }
      }
    }
    return least;
  }

  /** Sends what there is room for. */
  int poll(long nowNs) {
    if (active == 0) {
      return 0;
    }
    int count = 0;
    for (Follower follower : followers) {
      if (follower != null && follower.cursor != null) {
        count += protocol.isSequencing() ? serve(follower, nowNs) : close(follower);
      }
    }
    return count;
  }

  private int serve(Follower follower, long nowNs) {
    int count = send(follower);
    if (count > 0) {
      follower.servedAtNs = nowNs;
    } else if (nowNs - follower.servedAtNs > IDLE_NS) {
      close(follower);
    }
    return count;
  }

  private int send(Follower follower) {
    int count = 0;
    while (count < LIMIT
        && follower.next <= follower.end
        && (count == 0 || !isTurnOver.getAsBoolean())
        && advance(follower)) {
      long epoch = protocol.view().epoch();
      if (!output.catchUp(follower.nodeId, follower.incarnation, epoch, follower.cursor)) {
        break;
      }
      follower.isRecordWaiting = false;
      follower.next++;
      count++;
    }
    return count;
  }

  private boolean advance(Follower follower) {
    if (!follower.isRecordWaiting) {
      try {
        follower.isRecordWaiting = follower.cursor.next();
      } catch (JournalException e) {
        if (follower.next >= journal.firstSequence()) {
          throw e;
        }
        close(follower); // pruned before it was sent: the follower is told when it asks again
        return false;
      }
    }
    return follower.isRecordWaiting;
  }

  private int close(Follower follower) {
    if (follower.cursor != null) {
      follower.cursor.close();
      follower.cursor = null;
      follower.isRecordWaiting = false;
      active--;
    }
    return 0;
  }

  /** Gives up what it holds. */
  void close() {
    for (Follower follower : followers) {
      if (follower != null) {
        close(follower);
      }
    }
  }
}
