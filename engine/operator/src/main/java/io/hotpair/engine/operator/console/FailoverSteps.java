package io.hotpair.engine.operator.console;

import io.hotpair.engine.process.eventlog.EventTail;
import io.hotpair.engine.process.eventlog.LoggedEvent;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Extracts the steps of each failover from the event log of one process. Each step is tagged with
 * the new epoch that results from the failover. A complete timeline needs the steps from all hosts.
 * Not thread-safe.
 */
final class FailoverSteps {
  private static final int MOST = 200;

  private final EventTail tail;
  private final List<Map<String, Object>> steps = new ArrayList<>();
  private final List<LoggedEvent> signs = new ArrayList<>();
  private long epoch;
  private long primary = -1;
  private long awaitedVersion = -1;
  private long lastSignNs;
  private long count;
  private long sumNs;

  FailoverSteps(Path events) {
    tail = new EventTail(events);
  }

  /**
   * The failovers found in one event log.
   *
   * @param steps the most recent steps, oldest first
   * @param count the number of failed primaries that were replaced; only a watchdog's log provides
   *     this
   * @param sumNs the total time from each failed primary's last heartbeat until its successor took
   *     over
   */
  record Known(List<Map<String, Object>> steps, long count, long sumNs) {
    static final Known NOTHING = new Known(List.of(), 0, 0);
  }

  /** Reads the events logged since the previous call, and returns the accumulated result. */
  Known read() {
    try {
      tail.poll(this::add);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return new Known(List.copyOf(steps), count, sumNs);
  }

  private void add(LoggedEvent event) {
    switch (event.name()) {
      case "ended", "suspected" -> signs.add(event);
      case "cleared" -> signs.removeIf(sign -> sign.number("node") == event.number("node"));
      case "granted" -> onGranted(event);
      case "started" -> primary = event.number("primary");
      case "adopted" -> onAdopted(event);
      case "sequencing", "answering" -> step(event, event.name(), event.number("epoch"));
      default -> {
        // Other events are not part of a failover.
      }
    }
  }

  private void onGranted(LoggedEvent event) {
    if (event.number("epoch") > epoch) {
      epoch = event.number("epoch");
      awaitedVersion = -1;
      signs.stream()
          .filter(sign -> sign.number("node") == primary)
          .mapToLong(sign -> sign.atNs() - Math.max(0, sign.number("silentNs")))
          .min()
          .ifPresent(atNs -> {
            lastSignNs = atNs;
            awaitedVersion = event.number("version");
          });
      primary = event.number("primary");
      signs.forEach(sign -> step(sign, sign.name(), epoch));
      Map<String, Object> step = step(event, "granted", epoch);
      step.put("why", event.text("why"));
      step.put("primary", event.number("primary"));
    }
    signs.clear();
  }

  private void onAdopted(LoggedEvent event) {
    if (event.number("node") == primary && event.number("version") == awaitedVersion) {
      count++;
      sumNs += event.atNs() - lastSignNs;
      awaitedVersion = -1;
    }
  }

  private Map<String, Object> step(LoggedEvent event, String name, long ofEpoch) {
    Map<String, Object> step = new LinkedHashMap<>();
    step.put("epoch", ofEpoch);
    step.put("step", name);
    step.put("time", event.text("time"));
    step.put("source", event.source());
    steps.add(step);
    if (steps.size() > MOST) {
      steps.remove(0);
    }
    return step;
  }
}
