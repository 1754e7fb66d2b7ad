package io.hotpair.engine.kernel.state;

import io.hotpair.engine.kernel.model.Generations;
import io.hotpair.engine.kernel.model.Limit;
import io.hotpair.engine.kernel.state.Session.Naming;
import io.hotpair.journal.sbe.NameResult;
import java.util.Collection;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The durable session names, which are part of the replicated state (C2). A request is decided when
 * its record is applied, so every node makes the same decision and nothing is ever undone. Every
 * request is idempotent, because clients repeat them. Not thread-safe.
 */
final class SessionNames {
  private static final int EXAMPLES = 3;

  private final Map<String, Entry> entries = new TreeMap<>();
  private final AnswerOutput output;
  private final Limit maxNames;
  private long lastGeneration;
  private boolean areFormerNamesKept;

  /**
   * A session name and the session that opened it most recently.
   *
   * @param clientKey the name of the client key that owns the session name, or empty for the
   *     cluster's own key.
   * @param session the latest session. It keeps the last client sequence and the cached answers
   *     even after it has closed.
   */
  record Entry(String name, String clientKey, long generation, long holderId, Session session) {
    NameReply reply(NameResult result) {
      return new NameReply(result, generation, holderId, session.lastClientSequence(), "");
    }
  }

  SessionNames(AnswerOutput output, Limit maxNames) {
    this.maxNames = maxNames;
    this.output = output;
  }

  /**
   * Applies a session's request to open, resume or release a name, and returns the reply.
   *
   * @param generation the generation that the name gets if the request opens it.
   */
  NameReply apply(Session session, NameRequest request, long generation) {
    if (session.hasLostName()) {
      return NameReply.ended(session);
    }
    Entry entry = entries.get(request.name());
    boolean isHolder = entry != null && entry.session() == session;
    return switch (request.action()) {
      case OPEN ->
          isHolder ? entry.reply(NameResult.OPENED) : open(session, request, entry, generation);
      case RESUME -> isHolder ? entry.reply(NameResult.RESUMED) : notOpen(request);
      case RELEASE -> isHolder ? release(entry) : notOpen(request);
      case NULL_VAL -> throw new IllegalArgumentException("invariant: a request has an action");
    };
  }

  private NameReply open(Session session, NameRequest request, Entry entry, long generation) {
    String name = request.name();
    if (session.naming() != Naming.ANONYMOUS || session.lastClientSequence() != 0) {
      return refused(name, "this session is already in use. Open the name in a new session.");
    }
    if (entry != null && !entry.clientKey().equals(session.clientKey())) {
      return refused(
          name,
          "it belongs to another key. Choose another name, or connect with the key that first"
              + " used it.");
    }
    // The generation check: a late request of a dead process must not evict a live one.
    if (request.generation() != generationOf(name)) {
      return entry == null
          ? new NameReply(NameResult.OTHER_GENERATION, 0, 0, 0, "")
          : entry.reply(NameResult.OTHER_GENERATION);
    }
    if (entry == null && maxNames.isReachedBy(entries.size())) {
      return refused(name, whyFull(session.clientKey()));
    }
    if (entry == null) {
      session.takeName(name, 0);
      // Snapshots of rules version 6 cannot store it.
      session.firstGeneration(Generations.isSequence(generation) ? 0 : generation);
    } else {
      Session earlier = entry.session();
      session.takeNameFrom(earlier);
      onNameLost(earlier);
      output.onNameLost(earlier);
    }
    assert entry == null || generation > entry.generation() : "generations only rise";
    Entry opened = new Entry(name, session.clientKey(), generation, request.holderId(), session);
    entries.put(name, opened);
    lastGeneration = generation;
    return opened.reply(NameResult.OPENED);
  }

  private NameReply release(Entry entry) {
    assert entry.session().naming() == Naming.NAMED : "only the holder releases a name";
    entries.remove(entry.name());
    entry.session().loseName(Naming.RELEASED);
    onNameLost(entry.session());
    return NameReply.ended(entry.session());
  }

  private void onNameLost(Session session) {
    if (!areFormerNamesKept) {
      session.formerName("");
    }
  }

  /** Sets whether a session remembers a name that it loses. Older snapshots cannot store that. */
  void keepFormerNames(boolean value) {
    areFormerNamesKept = value;
  }

  /**
   * Returns the error message for a full name table. The message suggests names to release, and
   * lists only names that belong to the client's key.
   */
  private String whyFull(String clientKey) {
    String oldest =
        entries.values().stream()
            .filter(entry -> entry.clientKey().equals(clientKey))
            .sorted(Comparator.comparingLong(Entry::generation))
            .limit(EXAMPLES)
            .map(Entry::name)
            .collect(Collectors.joining(", "));
    return "the cluster already has "
        + maxNames.value()
        + " names. Open a name that is no longer needed, and call releaseName()."
        + (oldest.isEmpty() ? "" : " Least recently opened: " + oldest + ".");
  }

  private static NameReply notOpen(NameRequest request) {
    return NameReply.refused("This session does not have the name '" + request.name() + "'.");
  }

  private static NameReply refused(String name, String why) {
    return NameReply.refused("The session name '" + name + "' was not opened: " + why);
  }

  long generationOf(String name) {
    Entry entry = entries.get(name);
    return entry == null ? 0 : entry.generation();
  }

  /** Returns the last generation of any name, including released names. */
  long lastGeneration() {
    return lastGeneration;
  }

  void restoreLastGeneration(long generation) {
    lastGeneration = generation;
  }

  /** Returns all entries, sorted by name. */
  Collection<Entry> entries() {
    return entries.values();
  }

  /** Adds an entry from a snapshot. */
  void restore(Entry entry) {
    entries.put(entry.name(), entry);
  }

  void clear() {
    entries.clear();
    lastGeneration = 0;
  }
}
