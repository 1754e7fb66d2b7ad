package io.hotpair.engine.drill;

import io.hotpair.engine.config.SystemSettings;
import io.hotpair.engine.internal.session.LinkSession;
import io.hotpair.engine.tools.Records;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Whether all that clients have set going has gone through a system. A component whose timers never
 * end always has more to come: then this waits for what there is at a moment, and again for each
 * link that something may have to go over. One thread.
 */
public final class Levelling {
  /** A service that will be at rest is by then. */
  private static final long REST_NS = TimeUnit.MILLISECONDS.toNanos(500);

  /** Of a link each look reads whole journals. */
  private static final long LOOK_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(500);

  private final DrilledSystem system;
  private final List<SystemSettings.Link> links;
  private final Map<DrilledComponent, Long> held = new HashMap<>();
  private final Map<SystemSettings.Link, Long> said = new HashMap<>();
  private int passed;
  private long markedNs;
  private long nextLookNs = System.nanoTime();

  Levelling(DrilledSystem system) {
    this.system = system;
    links = system.site().links();
  }

  /** To be asked again and again, while every component is whole. */
  public boolean isLevel() {
    if (System.nanoTime() - nextLookNs < 0) {
      return false;
    }
    boolean isAtRest = system.components().stream().allMatch(each -> each.progress().isLevel());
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
    links.forEach(link -> said.put(link, lastSaid(link)));
  }

  private boolean isPassed() {
    return system.components().stream().allMatch(it -> it.progress().applied() >= held.get(it))
        && links.stream().allMatch(link -> lastTaken(link) >= said.get(link));
  }

  private long lastSaid(SystemSettings.Link link) {
    Path log = Records.outputsIn(system.component(link.from()).primaryDirectory());
    return Records.lastNumbers(log).get(system.streamOf(link));
  }

  private long lastTaken(SystemSettings.Link link) {
    Path journal = system.component(link.to()).primaryDirectory();
    return Records.lastNumbers(journal).get(LinkSession.idOf(link.source()));
  }

  /** The last record of a component that all its nodes had applied then; 0 if it never was. */
  long levelOf(DrilledComponent component) {
    return held.getOrDefault(component, 0L);
  }

  /** How many outputs had come over a link then. */
  long saidOver(SystemSettings.Link link) {
    return said.getOrDefault(link, 0L);
  }
}
