package io.hotpair.engine.kernel.node.membership;

import io.hotpair.engine.kernel.model.StoredView;
import io.hotpair.engine.protocol.Member;
import java.util.ArrayList;
import java.util.List;

/**
 * Maintains the list of a directory's <em>complete</em> processes, which have fsynced all that they
 * acknowledged (H2). A cold start that finds a member in its list has lost nothing. The view may
 * name a process from several launches ago, so the list outlasts a launch.
 */
public final class CompleteMarks {
  /** The register's view can be newer than the stored one, and name any of the latest processes. */
  private static final int LATEST = 8;

  private CompleteMarks() {}

  /** Returns the list with or without a process. It never adds an earlier process. */
  public static List<Long> update(
      List<Long> marks, Member self, boolean isComplete, StoredView stored) {
    List<Long> next = new ArrayList<>();
    for (int i = 0; i < marks.size(); i++) {
      long mark = marks.get(i);
      boolean isLatest = i >= marks.size() - LATEST;
      if (mark != self.incarnation()
          && (isLatest || stored.needs(new Member(self.nodeId(), mark)))) {
        next.add(mark);
      }
    }
    if (isComplete) {
      next.add(self.incarnation());
    }
    return next;
  }

  /** Does not allocate. */
  public static boolean contains(List<Long> marks, long incarnation) {
    for (int i = 0; i < marks.size(); i++) {
      if (marks.get(i) == incarnation) {
        return true;
      }
    }
    return false;
  }
}
