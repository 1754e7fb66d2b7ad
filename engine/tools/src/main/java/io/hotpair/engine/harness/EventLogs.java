package io.hotpair.engine.harness;

import io.hotpair.engine.process.CommandException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;

/** The event logs of some processes, read as they grow. One thread. */
public final class EventLogs {
  private final List<EventTail> tails;
  private final List<LoggedEvent> events = new ArrayList<>();

  /** Of processes by the names that they have here; none of the files need exist yet. */
  public EventLogs(List<String> names, Function<String, Path> fileOf) {
    tails = names.stream().map(name -> new EventTail(fileOf.apply(name), name)).toList();
  }

  /** Reads on; returns what is new, in order of time. */
  public List<LoggedEvent> poll() {
    List<LoggedEvent> fresh = new ArrayList<>();
    try {
      for (EventTail tail : tails) {
        tail.poll(fresh);
      }
    } catch (IOException e) {
      throw new CommandException("an event log cannot be read: " + e.getMessage(), e);
    }
    fresh.sort(Comparator.comparingLong(LoggedEvent::atNs));
    events.addAll(fresh);
    return fresh;
  }

  /** All that happened, in the order of reading. */
  public List<LoggedEvent> all() {
    return events;
  }

  /** The earliest from a moment on for which a condition holds; null if there is none. */
  public LoggedEvent first(long fromNs, Predicate<LoggedEvent> condition) {
    return events.stream()
        .filter(event -> event.atNs() >= fromNs)
        .filter(condition)
        .min(Comparator.comparingLong(LoggedEvent::atNs))
        .orElse(null);
  }

  /** The latest for which a condition holds; null if there is none. */
  public LoggedEvent last(Predicate<LoggedEvent> condition) {
    return events.stream()
        .filter(condition)
        .max(Comparator.comparingLong(LoggedEvent::atNs))
        .orElse(null);
  }
}
