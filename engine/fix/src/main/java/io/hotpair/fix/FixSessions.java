package io.hotpair.fix;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** All FIX sessions that have ever logged on, in the order of their first Logon. */
final class FixSessions {
  /** The first owner id for FIX sessions. Other clients use lower owner ids. */
  static final long FIRST_OWNER = 1L << 32;

  private final List<FixSession> all = new ArrayList<>();
  private final List<FixSession> dropCopies = new ArrayList<>();

  /** Returns a counterparty's session, and creates the session on first use. */
  FixSession of(String compId) {
    for (FixSession session : all) {
      if (session.compId.equals(compId)) {
        return session;
      }
    }
    FixSession session = new FixSession(compId, FIRST_OWNER + all.size());
    all.add(session);
    return session;
  }

  /** Returns the session with the given owner id, or null. */
  FixSession of(long owner) {
    long index = owner - FIRST_OWNER;
    return index >= 0 && index < all.size() ? all.get((int) index) : null;
  }

  void copies(FixSession session) {
    if (!session.isDropCopy) {
      session.isDropCopy = true;
      dropCopies.add(session);
    }
  }

  /** Puts the drop-copy sessions in the order that a replica has after it has read a snapshot. */
  void sortCopies() {
    dropCopies.sort(Comparator.comparingLong(session -> session.owner));
  }

  /** Returns the sessions that receive copies of all execution reports. */
  List<FixSession> dropCopies() {
    return dropCopies;
  }

  List<FixSession> all() {
    return all;
  }

  void clear() {
    all.clear();
    dropCopies.clear();
  }
}
