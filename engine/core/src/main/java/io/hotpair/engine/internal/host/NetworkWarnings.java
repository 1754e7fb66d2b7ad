package io.hotpair.engine.internal.host;

import io.aeron.exceptions.StorageSpaceException;
import io.hotpair.engine.events.EventLog;
import io.hotpair.engine.events.NoticeCode;
import io.hotpair.journal.disk.SystemError;
import io.hotpair.transport.channel.HostNameEvent;
import io.hotpair.transport.driver.SharedMemoryDeletedEvent;
import io.hotpair.transport.keys.KeyEvent;
import io.hotpair.transport.memory.BufferNeed;
import io.hotpair.transport.memory.ClientRoomEvent;
import io.hotpair.transport.socket.PathEvent;
import io.hotpair.transport.task.TaskFailedEvent;
import java.io.IOException;

/** Writes non-fatal network errors to the event log. Thread-safe. */
public final class NetworkWarnings {
  private final EventLog log;
  private final WarningLog warnings;
  private volatile boolean isMemoryNoted;

  public NetworkWarnings(EventLog log) {
    this.log = log;
    warnings = new WarningLog(log);
  }

  /** Logs a warning, and raises or clears the matching notice if there is one. */
  public void add(Throwable warning) {
    warnings.add(warning.getMessage(), System.nanoTime());
    if (isLackOfSpace(warning)) {
      noteMemory(warning.getMessage());
    }
    if (warning instanceof ClientRoomEvent event) {
      note(NoticeCode.CLIENTS_REFUSED, "clients", event.isLacking(), event);
    } else if (warning instanceof KeyEvent event) {
      NoticeCode code =
          event.isAboutFile() ? NoticeCode.KEY_FILE_UNREADABLE : NoticeCode.KEY_MISMATCH;
      note(code, "key." + event.subject(), !event.isOver(), event);
    } else if (warning instanceof PathEvent event) {
      String code = event.kind().name();
      log.notices()
          .report(
              NoticeCode.valueOf(code), String.join(".", code, event.host()), event.getMessage());
    } else if (warning instanceof SharedMemoryDeletedEvent) {
      log.notices().report(NoticeCode.SHARED_MEMORY_DELETED, "memoryDeleted", warning.getMessage());
    } else if (warning instanceof HostNameEvent event) {
      note(NoticeCode.HOST_UNRESOLVED, "host." + event.host(), !event.isKnown(), event);
    } else if (warning instanceof TaskFailedEvent event) {
      new IsolatedFaults(log).onTaskFailed(event.task(), event.failure());
    }
  }

  private static boolean isLackOfSpace(Throwable error) {
    return error != null
        && (error instanceof StorageSpaceException
            || (error instanceof IOException && SystemError.NO_SPACE.isIn(error.toString()))
            || isLackOfSpace(error.getCause()));
  }

  private void note(NoticeCode code, String key, boolean holds, Throwable event) {
    if (holds) {
      log.notices().raise(code, key, event.getMessage());
    } else {
      log.notices().clear(key);
    }
  }

  /**
   * Raises a notice for the first shared-memory error only. Later errors differ only in the number
   * of bytes missing.
   */
  private void noteMemory(String message) {
    if (!isMemoryNoted) {
      isMemoryNoted = true;
      boolean hasRemedy = message.contains(BufferNeed.WAY_OUT);
      log.notices()
          .raise(
              NoticeCode.SHARED_MEMORY_FULL,
              "memory",
              hasRemedy ? message : message + ": " + BufferNeed.WAY_OUT);
    }
  }
}
