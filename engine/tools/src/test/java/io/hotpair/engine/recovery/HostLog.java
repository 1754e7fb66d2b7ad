package io.hotpair.engine.recovery;

import io.hotpair.engine.events.EventLog;
import io.hotpair.engine.events.Notice;
import io.hotpair.engine.events.NoticeCode;
import io.hotpair.engine.process.eventlog.EventTail;
import io.hotpair.engine.process.eventlog.LoggedEvent;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.agrona.CloseHelper;

/** A host's event log. It lies outside the data directory, so it outlives a lost disk. */
final class HostLog implements AutoCloseable {
  private final Path root;
  private final Path file;
  private final EventTail tail;
  private final List<LoggedEvent> events = new ArrayList<>();
  private int ofEarlierProcesses;
  private EventLog log;

  HostLog(Path root) {
    this.root = root;
    file = root.resolve("events.jsonl");
    tail = new EventTail(file);
  }

  /** Opens the log for a new process. */
  EventLog open() throws IOException {
    tail.poll(events);
    ofEarlierProcesses = events.size();
    log = EventLog.open(file, root.getFileName().toString());
    return log;
  }

  /** Returns a field of the latest process's last event that has it, or an empty string. */
  String last(String event, String field) {
    return events()
        .skip(ofEarlierProcesses)
        .filter(each -> each.is(event) && each.fields().containsKey(field))
        .map(each -> each.text(field))
        .reduce("", (earlier, later) -> later);
  }

  /** Counts a notice over all processes of the host. */
  long count(NoticeCode code) {
    return events()
        .filter(each -> each.is("notice") && each.text("code").equals(code.name()))
        .count();
  }

  /** Counts an event over all processes of the host. */
  long count(String event) {
    return events().filter(each -> each.is(event)).count();
  }

  private Stream<LoggedEvent> events() {
    try {
      tail.poll(events);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return events.stream();
  }

  List<Notice> notices() {
    return log.notices().current();
  }

  @Override
  public void close() {
    CloseHelper.close(log);
  }
}
