package io.hotpair.engine.lab.drill;

import io.hotpair.engine.config.SystemSettings;
import io.hotpair.engine.kernel.state.LinkSession;
import io.hotpair.engine.operator.inspect.Records;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Detects when the effects of all client operations have propagated through a system. Not
 * thread-safe.
 *
 * <p>A component with recurring timers never becomes idle. In that case, this class records where
 * each journal and link currently ends, and waits until every consumer has reached that point. This
 * step is repeated once for each link, because an effect may have to cross every link.
 */
public final class CatchUpCheck {
  /**
   * How long to wait for the system to become idle. A service that is still busy after this time is
   * assumed to have recurring timers.
   */
  private static final long REST_NS = TimeUnit.MILLISECONDS.toNanos(500);

  /**
   * The interval between checks. Checking a link is expensive, because it reads entire journals.
   */
  private static final long LOOK_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(500);

  private final DrilledSystem system;
  private final List<SystemSettings.Link> links;
  private final Map<DrilledComponent, Long> held = new HashMap<>();
  private final Map<SystemSettings.Link, Long> published = new HashMap<>();
  private int passed;
  private long markedNs;
  private long nextLookNs = System.nanoTime();

  CatchUpCheck(DrilledSystem system) {
    this.system = system;
    links = system.site().links();
  }

  /**
   * Returns whether the system has caught up. Poll this method while every component is fully
   * redundant.
   */
  public boolean isCaughtUp() {
    if (System.nanoTime() - nextLookNs < 0) {
      return false;
    }
    boolean isAtRest = system.components().stream().allMatch(each -> each.progress().isCaughtUp());
    if (isAtRest || held.isEmpty()) {
      mark();
    }
    if ((isAtRest || System.nanoTime() - markedNs > REST_NS) && isPassed()) {
      passed++;
      if (passed > links.size()) {
        return true;
      }
      held.clear();
    }
    nextLookNs = System.nanoTime() + (links.isEmpty() ? 0 : LOOK_INTERVAL_NS);
    return false;
  }

  private void mark() {
    markedNs = System.nanoTime();
    system.components().forEach(each -> held.put(each, each.progress().held()));
    links.forEach(link -> published.put(link, lastPublished(link)));
  }

  private boolean isPassed() {
    return system.components().stream().allMatch(it -> it.progress().applied() >= held.get(it))
        && links.stream().allMatch(link -> lastReceived(link) >= published.get(link));
  }

  private long lastPublished(SystemSettings.Link link) {
    Path log = Records.outputsIn(system.component(link.from()).primaryDirectory());
    return Records.lastNumbers(log).get(system.streamOf(link));
  }

  private long lastReceived(SystemSettings.Link link) {
    Path journal = system.component(link.to()).primaryDirectory();
    return Records.lastNumbers(journal).get(LinkSession.idOf(link.source()));
  }

  /**
   * Returns the sequence of the last record that all nodes of a component had applied when the
   * system caught up. Returns 0 if no sequence was recorded.
   */
  long caughtUpSequence(DrilledComponent component) {
    return held.getOrDefault(component, 0L);
  }

  /** Returns the number of outputs that had crossed a link when the system caught up. */
  long publishedOver(SystemSettings.Link link) {
    return published.getOrDefault(link, 0L);
  }
}
