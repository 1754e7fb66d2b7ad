package io.hotpair.engine.operator.inspect;

import io.hotpair.engine.internal.snapshot.SnapshotFile;
import io.hotpair.engine.kernel.model.RulesFeature;
import io.hotpair.engine.kernel.state.AnswerOutput;
import io.hotpair.engine.kernel.state.NameRequest;
import io.hotpair.engine.kernel.state.RecordPlayer;
import io.hotpair.engine.kernel.state.ReplicatedState;
import io.hotpair.engine.kernel.state.Session;
import io.hotpair.engine.kernel.state.SnapshotHeader;
import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.engine.service.ServiceContext;
import io.hotpair.engine.service.SnapshotInput;
import io.hotpair.engine.service.SnapshotOutput;
import io.hotpair.journal.record.RecordFlyweight;
import io.hotpair.journal.sbe.NameAction;
import java.nio.file.Path;
import org.agrona.MutableDirectBuffer;
import org.agrona.collections.Long2ObjectHashMap;

/**
 * The open sessions' senders. A node's state machine decides the name requests, without the user's
 * service, on which they do not depend. Not thread-safe.
 */
final class SessionTable {
  private static final int SMALLEST_WINDOW = 1;

  private final ReplicatedState state =
      new ReplicatedState(new NoService(), AnswerOutput.NONE, SMALLEST_WINDOW);
  private final RecordPlayer player = new RecordPlayer();
  private final Long2ObjectHashMap<Sender> senders = new Long2ObjectHashMap<>();
  private final boolean isComplete;

  /** Creates an empty table. It is complete if it starts at record 1 or from a snapshot. */
  SessionTable(boolean isComplete) {
    this.isComplete = isComplete;
  }

  /** Fills a new table from a snapshot, and returns the snapshot's header. */
  SnapshotHeader restore(Path snapshot) {
    SnapshotHeader header = SnapshotFile.readInto(state, snapshot);
    for (Session session : state.sessions()) {
      // Before rules version 8, a session forgets a name that it loses.
      boolean isForgotten = session.hasLostName() && session.name().isEmpty();
      senders.put(
          session.id(), new Sender(isForgotten ? null : session.name(), session.clientKey()));
    }
    return header;
  }

  Sender senderOf(long sessionId) {
    return senders.getOrDefault(sessionId, Sender.UNKNOWN);
  }

  /** Returns whether rules version 8 or later is known to be in effect. */
  boolean hasCloseReasons() {
    return RulesFeature.SENDERS_ARE_KNOWN.isIn(state.rules());
  }

  void apply(RecordFlyweight record) {
    long id = record.sessionId();
    Session session = state.session(id);
    player.at(record);
    switch (record.kind()) {
      case OPERATION -> {
        // Only the first operation matters: after it, the session cannot open a name.
        if (session != null && session.lastClientSequence() == 0) {
          player.apply(state);
        }
      }
      case SESSION_OPEN -> {
        if (session == null && RecordText.hasForm(record)) {
          player.apply(state);
          senders.put(id, new Sender("", state.session(id).clientKey()));
        }
      }
      case SESSION_NAME -> {
        if (session != null && !session.isLink() && RecordText.hasForm(record)) {
          onRequest(session, RecordText.nameRequest(record));
        }
      }
      case SESSION_CLOSE -> {
        player.apply(state);
        senders.remove(id);
      }
      case RULES -> player.apply(state);
      default -> {
        // The other records affect no sender.
      }
    }
  }

  private void onRequest(Session session, NameRequest request) {
    boolean mayGetName = request.action() == NameAction.OPEN && isUnused(session);
    player.apply(state);
    if (mayGetName) {
      senders.put(
          session.id(), new Sender(isComplete ? session.name() : null, session.clientKey()));
    }
  }

  private static boolean isUnused(Session session) {
    return session.name().isEmpty() && !session.hasLostName() && session.lastClientSequence() == 0;
  }

  /** Accepts the records and snapshots of every service. */
  private static final class NoService implements ReplicatedService {
    @Override
    public int rulesVersion() {
      return Integer.MAX_VALUE;
    }

    @Override
    public void onStart(ServiceContext context) {
      context.outputs();
    }

    @Override
    public int onOperation(Operation operation, MutableDirectBuffer answer) {
      return 0;
    }

    @Override
    public void writeSnapshot(SnapshotOutput output) {}

    @Override
    public void readSnapshot(SnapshotInput input) {}
  }
}
