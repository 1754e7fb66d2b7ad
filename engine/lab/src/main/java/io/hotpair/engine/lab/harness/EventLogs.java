package io.hotpair.engine.lab.harness;

import io.hotpair.engine.process.CommandException;
import io.hotpair.engine.process.eventlog.EventTail;
import io.hotpair.engine.process.eventlog.LoggedEvent;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;

/** Tails the event logs of several processes. Not thread-safe. */
public final class EventLogs {
  private final List<EventTail> tails;
  private final List<LoggedEvent> events = new ArrayList<>();

  /** Creates a reader for the logs of the named processes. The files need not exist yet. */
  public EventLogs(List<String> names, Function<String, Path> fileOf) {
    tails = names.stream().map(name -> new EventTail(fileOf.apply(name), name)).toList();
  }

  /** Returns the events logged since the previous call, in time order. */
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

  /** Returns all events in the order in which they were read. */
  public List<LoggedEvent> all() {
    return events;
  }

  /**
   * Returns the earliest matching event at or after {@code fromNs}, or null if no event matches.
   */
  public LoggedEvent first(long fromNs, Predicate<LoggedEvent> condition) {
    return events.stream()
        .filter(event -> event.atNs() >= fromNs)
        .filter(condition)
        .min(Comparator.comparingLong(LoggedEvent::atNs))
        .orElse(null);
  }

  /** Returns the latest matching event, or null if no event matches. */
  public LoggedEvent last(Predicate<LoggedEvent> condition) {
    return events.stream()
        .filter(condition)
        .max(Comparator.comparingLong(LoggedEvent::atNs))
        .orElse(null);
  }
}
