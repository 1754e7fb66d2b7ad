package io.hotpair.engine.internal.launch;

import io.hotpair.engine.events.EventLog;
import io.hotpair.engine.events.NoticeCode;
import io.hotpair.journal.JournalException;
import java.util.ArrayDeque;
import java.util.Deque;

/** The resources that a replica has opened. They are closed in reverse order. Not thread-safe. */
public final class ReplicaResources {
  private final Deque<AutoCloseable> resources = new ArrayDeque<>();

  public <T extends AutoCloseable> T add(T resource) {
    resources.push(resource);
    return resource;
  }

  /**
   * Closes all resources, even if some fail to close, and logs each failure.
   *
   * @return the first journal failure, or null. After such a failure, the journal's last records
   *     may not be on the disk.
   */
  public JournalException closeAll(EventLog log) {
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
