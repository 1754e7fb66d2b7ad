package io.hotpair.engine.internal.watchdog;

import io.hotpair.engine.events.EventLog;
import java.io.Flushable;
import java.io.IOException;
import org.agrona.concurrent.Agent;

/**
 * Takes to the disk what the register notes of nodes' directories. On a thread of its own, because
 * it waits for the disk.
 */
final class NotesFlush implements Agent {
  private final Flushable notes;
  private final EventLog log;
  private boolean isFailing;

  NotesFlush(Flushable notes, EventLog log) {
    this.notes = notes;
    this.log = log;
  }

  @Override
  public int doWork() {
    try {
      notes.flush();
      isFailing = false;
    } catch (IOException e) {
      // The next view's own write finds out whether the register can still be relied on.
      if (!isFailing) {
        log.event("notesNotWritten", "why", e.toString());
      }
      isFailing = true;
    }
    return 0;
  }

  @Override
  public String roleName() {
    return "hotpair-notes";
  }
}
