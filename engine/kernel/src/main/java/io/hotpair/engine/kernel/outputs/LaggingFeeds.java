package io.hotpair.engine.kernel.outputs;

import io.hotpair.journal.JournalException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;

/**
 * Serves lagging subscribers from the output log, on a background thread that may block. A
 * subscriber returns to the {@link OutputSender} once it is nearly caught up (O8).
 */
public final class LaggingFeeds {
  private final Queue<LaggingFeed> arriving = new ConcurrentLinkedQueue<>();
  private final Queue<Feed> leaving = new ConcurrentLinkedQueue<>();
  private final Queue<OutputSearch> searches = new ConcurrentLinkedQueue<>();
  private final List<LaggingFeed> feeds = new ArrayList<>();
  private final Runnable wake;
  private final Consumer<String> onReadError;

  /**
   * Creates an instance without subscribers.
   *
   * @param wake an action that wakes the background thread for new work, and the network thread
   *     after outputs were sent.
   * @param onReadError a callback that receives the reason if a part of the log cannot be read.
   */
  public LaggingFeeds(Runnable wake, Consumer<String> onReadError) {
    this.wake = wake;
    this.onReadError = onReadError;
  }

  /** Takes over a lagging subscriber. Call this on the apply thread. */
  void take(LaggingFeed late) {
    arriving.add(late);
    wake.run();
  }

  /** Runs a search between the feeds' turns. Call this on the apply thread. */
  void take(OutputSearch search) {
    searches.add(search);
    wake.run();
  }

  /**
   * Returns the next feed that is nearly caught up or stopped, or null if there is none. Call this
   * on the apply thread.
   */
  Feed pollFinished() {
    return leaving.poll();
  }

  /**
   * Sends a batch of outputs to each subscriber. Returns the approximate number sent, or 0 if the
   * thread may sleep.
   */
  public int work() {
    for (LaggingFeed late = arriving.poll(); late != null; late = arriving.poll()) {
      feeds.add(late);
    }
    int count = 0;
    for (Iterator<LaggingFeed> each = feeds.iterator(); each.hasNext(); ) {
      LaggingFeed late = each.next();
      long before = late.feed().next();
      long positionBefore = late.position();
      boolean isOver = isOver(late);
      // Reading past other streams' outputs is progress, too. A sleep would let the log run away.
      count += late.position() == positionBefore && (isOver || !late.isSearching()) ? 0 : 1;
      count += (int) Math.min(Math.max(0, late.feed().next() - before), Short.MAX_VALUE);
      if (isOver) {
        each.remove();
        late.close();
        leaving.add(late.feed());
      }
    }
    if (count > 0) {
      Collections.rotate(feeds, -1); // the first feed may have filled a stream that others share
      wake.run();
    }
    return count + search();
  }

  private int search() {
    OutputSearch search = searches.peek();
    if (search != null && search.advance()) {
      searches.remove();
    }
    return search == null ? 0 : 1;
  }

  private boolean isOver(LaggingFeed late) {
    try {
      return late.advance();
    } catch (JournalException | IllegalArgumentException e) {
      // The log was truncated or pruned in the meantime. If it is damaged instead, the other nodes
      // have the outputs.
      onReadError.accept("this node stopped serving a subscriber: " + e.getMessage());
      return true;
    }
  }

  /** Closes the cursors on the log. */
  public void close() {
    feeds.forEach(LaggingFeed::close);
    feeds.clear();
  }
}
