package io.hotpair.engine.replica;

import io.hotpair.engine.events.EventLog;
import io.hotpair.engine.events.NoticeCode;
import io.hotpair.journal.JournalException;
import java.util.ArrayDeque;
import java.util.Deque;

/** What a replica has opened, to be closed in reverse order. One thread at a time. */
final class ReplicaResources {
  private final Deque<AutoCloseable> resources = new ArrayDeque<>();

  <T extends AutoCloseable> T add(T resource) {
    resources.push(resource);
    return resource;
  }

  /**
   * Closes everything, whatever fails, and logs each failure. Returns the first failure of a
   * journal, whose last records may then not be on the disk, or null.
   */
  JournalException closeAll(EventLog log) {
    JournalException unsynced = null;
    while (!resources.isEmpty()) {
      try {
        resources.pop().close();
      } catch (Throwable e) {
        log.event("closeFailed", "error", e.toString());
        if (unsynced == null && e instanceof JournalException cause) {
          unsynced = asFinalFsyncFailure(cause);
          log.notices().raise("finalFsync", unsynced.getMessage());
        }
      }
    }
    return unsynced;
  }

  private static JournalException asFinalFsyncFailure(JournalException cause) {
    return new JournalException(
        NoticeCode.FINAL_FSYNC_FAILED.message(
            "This node's last records may not be on its disk. Keep the other node"
                + " running, repair the disk, and restart this node so that it catches"
                + " up. Cause: "
                + cause.getMessage()),
        cause);
  }
}
