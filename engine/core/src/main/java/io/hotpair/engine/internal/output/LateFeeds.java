package io.hotpair.engine.internal.output;

import io.hotpair.journal.JournalException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;

/**
 * The followers that are behind. They are read to out of the log, on a thread that may be slow, and
 * go back to the {@link OutputSender} once they are nearly level (O8).
 */
public final class LateFeeds {
  private final Queue<LateFeed> arriving = new ConcurrentLinkedQueue<>();
  private final Queue<Feed> leaving = new ConcurrentLinkedQueue<>();
  private final List<LateFeed> feeds = new ArrayList<>();
  private final Runnable wake;
  private final Consumer<String> onTrouble;

  /** Waking has the network's thread send; trouble is why a part of the log cannot be read. */
  public LateFeeds(Runnable wake, Consumer<String> onTrouble) {
    this.wake = wake;
    this.onTrouble = onTrouble;
  }

  /** A follower is behind. Apply thread. */
  void take(LateFeed late) {
    arriving.add(late);
  }

  /** A follower that is nearly level, or is stopped; null if there is none. Apply thread. */
  Feed giveBack() {
    return leaving.poll();
  }

  /** Sends some to each; returns how many outputs, roughly: 0 if the thread may sleep. */
  public int work() {
    for (LateFeed late = arriving.poll(); late != null; late = arriving.poll()) {
      feeds.add(late);
    }
    int count = 0;
    for (Iterator<LateFeed> each = feeds.iterator(); each.hasNext(); ) {
      LateFeed late = each.next();
      long before = late.feed().next();
      boolean isOver = isOver(late);
      count += (int) Math.min(late.feed().next() - before, Short.MAX_VALUE);
      if (isOver) {
        each.remove();
        late.close();
        leaving.add(late.feed());
      }
    }
    if (count > 0) {
      wake.run();
    }
    return count;
  }

  private boolean isOver(LateFeed late) {
    try {
      return late.advance();
    } catch (JournalException | IllegalArgumentException e) {
      // The log was cut or pruned there meanwhile; else the other nodes have it.
      onTrouble.accept("this node stopped serving a subscriber: " + e.getMessage());
      return true;
    }
  }

  /** Closes what is read. */
  public void close() {
    feeds.forEach(LateFeed::close);
    feeds.clear();
  }
}
