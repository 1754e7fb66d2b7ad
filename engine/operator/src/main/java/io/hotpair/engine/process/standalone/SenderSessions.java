package io.hotpair.engine.process.standalone;

import io.hotpair.engine.flow.Query;
import io.hotpair.engine.internal.text.StackTraces;
import io.hotpair.engine.kernel.state.BytesOperation;
import io.hotpair.engine.kernel.state.CloseRecord;
import io.hotpair.engine.kernel.state.LinkSession;
import io.hotpair.engine.kernel.state.NameRequest;
import io.hotpair.engine.kernel.state.ReplicatedState;
import io.hotpair.engine.kernel.state.ServiceBuffer;
import io.hotpair.engine.kernel.state.Session;
import io.hotpair.engine.service.CloseReason;
import io.hotpair.engine.service.Sender;
import io.hotpair.engine.service.SnapshotInput;
import io.hotpair.engine.service.SnapshotOutput;
import io.hotpair.journal.sbe.NameAction;
import io.hotpair.journal.sbe.RecordKind;
import io.hotpair.journal.sbe.SessionOpenedEncoder;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Opens, names and closes the senders' sessions in a replica's state machine, with the records that
 * a cluster would apply. Not thread-safe.
 *
 * <p>Senders reach the service through numbered clients, as traders do through gateways. A name has
 * one session, which ends with the client that has opened it. An anonymous sender has one session
 * for each client.
 */
public final class SenderSessions {
  /** Applies a record at the caller's current sequence and time. */
  @FunctionalInterface
  public interface Sequencer {
    void apply(String what, RecordKind kind, BytesOperation record);
  }

  /** The mistake of a query that has an effect. */
  public static final String CHANGING_QUERY = "changes its state, a timer or an output in onQuery";

  /** The client of a session that has replaced another, until a client uses the session. */
  private static final long NO_CLIENT = 0;

  private record Key(Sender sender, long client) {
    static Key of(Sender sender, long client) {
      return new Key(sender, sender.name().isEmpty() ? client : 0);
    }
  }

  private record Opened(long id, Sender sender, long client) {}

  private final ReplicatedState state;
  private final Sequencer sequencer;
  private final Map<Key, Opened> sessions = new LinkedHashMap<>();
  private final ServiceBuffer queryAnswer = ServiceBuffer.forAnswers(error -> {});
  private long lastId;

  public SenderSessions(ReplicatedState state, Sequencer sequencer) {
    this.state = state;
    this.sequencer = sequencer;
  }

  /** Returns a sender's session. Opens one if there is none, or if the service has closed it. */
  public Session of(Sender sender, long client) {
    Key key = Key.of(sender, client);
    Opened known = sessions.get(key);
    if (known != null) {
      if (!state.session(known.id()).isClosedByService()) {
        if (known.client() == NO_CLIENT) {
          sessions.put(key, new Opened(known.id(), sender, client));
        }
        return state.session(known.id());
      }
      close(known, CloseReason.CLIENT);
    }
    return logIn(sender, client);
  }

  /** Returns a warning if the result of {@link #of} cannot carry a given sender's operation. */
  public static Optional<String> lockOutWarning(Sender sender, Session session) {
    if (!session.isClosedByService()
        && !session.name().equals(sender.name())
        && !sender.name().isEmpty()
        && !session.isLink()) {
      return Optional.of(
          "WARNING: THE LOGIN OF "
              + sender
              + " WAS REFUSED, so its operations were anonymous. Name the client key that has this name in the snapshot.");
    }
    return session.isClosedByService() && !sender.equals(Sender.ANONYMOUS)
        ? Optional.of(
            "WARNING: OPERATIONS WERE NOT APPLIED. The service closed the session of "
                + sender
                + " at its login. Name a sender and a client key that the service accepts.")
        : Optional.empty();
  }

  private Session logIn(Sender sender, long client) {
    do {
      lastId++; // the state may come from a cluster's snapshot
    } while (state.session(lastId) != null || state.closedSessions().contains(lastId));
    long id = lastId;
    sessions.put(Key.of(sender, client), new Opened(id, sender, client));
    // A node appends the name of a client's key to the response channel.
    open("session " + id, id, sender.clientKey().isEmpty() ? "" : "|alias=" + sender.clientKey());
    String name = sender.name();
    if (!name.isEmpty()) {
      DirectBuffer request =
          new NameRequest(NameAction.OPEN, name, state.generationOf(name), id, 0).encode();
      apply("the login of " + sender, RecordKind.SESSION_NAME, id, request, request.capacity());
    }
    return state.session(id);
  }

  /**
   * Runs a query as a node would.
   *
   * @param onMistake receives a phrase that continues "the service".
   * @return a warning if the service has thrown.
   */
  public Optional<String> query(Session session, Query query, Consumer<String> onMistake) {
    if (session.isClosedByService()) {
      return Optional.empty();
    }
    long digest = state.digest();
    int timers = state.timers().size();
    Optional<String> warning = Optional.empty();
    try {
      state.onQuery(
          session.id(), new UnsafeBuffer(query.bytes()), 0, query.bytes().length, queryAnswer);
    } catch (UnsupportedOperationException e) {
      // This is how a service refuses a query.
    } catch (RuntimeException e) {
      warning =
          Optional.of(
              "WARNING: onQuery threw "
                  + e
                  + ". A node would refuse that query, and raise a notice."
                  + StackTraces.indented(StackTraces.ofUser(e)));
    }
    if (state.digest() != digest || state.timers().size() != timers) {
      onMistake.accept(CHANGING_QUERY);
    }
    return warning;
  }

  /** Returns a link's session, which never ends. */
  public Session ofLink(String link) {
    long id = LinkSession.idOf(link);
    if (state.session(id) == null) {
      open(link, id, link);
    }
    return state.session(id);
  }

  /**
   * Closes the sessions that a client has opened. If the client was replaced, its names log in
   * again first.
   */
  public void disconnect(long client, CloseReason reason) {
    boolean isRecorded = reason != CloseReason.REPLACED && reason != CloseReason.SERVICE;
    for (Opened each : List.copyOf(sessions.values())) {
      if (each.client() == client) {
        if (reason == CloseReason.REPLACED && !each.sender().name().isEmpty()) {
          logIn(each.sender(), NO_CLIENT);
        }
        close(each, isRecorded ? reason : CloseReason.CLIENT);
      }
    }
  }

  private void open(String what, long id, String channel) {
    ExpandableArrayBuffer payload = new ExpandableArrayBuffer();
    int length = new SessionOpenedEncoder().wrap(payload, 0).responseChannel(channel).limit();
    apply("the start of " + what, RecordKind.SESSION_OPEN, id, payload, length);
  }

  private void close(Opened session, CloseReason reason) {
    sessions.remove(Key.of(session.sender(), session.client()), session);
    DirectBuffer payload = CloseRecord.encode(reason);
    apply(
        "the end of session " + session.id(),
        RecordKind.SESSION_CLOSE,
        session.id(),
        payload,
        payload.capacity());
  }

  private void apply(String what, RecordKind kind, long id, DirectBuffer payload, int length) {
    sequencer.apply(what, kind, new BytesOperation().wrap(payload, 0, length).by(id, 0));
  }

  /** Writes one frame. */
  public void writeSnapshot(SnapshotOutput output) {
    StringJoiner text = new StringJoiner("\n").add(Long.toString(lastId));
    for (Opened each : sessions.values()) {
      text.add(
          each.id()
              + ","
              + each.client()
              + ","
              + each.sender().name()
              + ","
              + each.sender().clientKey());
    }
    output.frame(
        new UnsafeBuffer(text.toString().getBytes(StandardCharsets.US_ASCII)), 0, text.length());
  }

  public void readSnapshot(SnapshotInput input) {
    sessions.clear();
    input.poll((frame, offset, length) -> {
      List<String> lines = frame.getStringWithoutLengthAscii(offset, length).lines().toList();
      lastId = Long.parseLong(lines.get(0));
      for (String line : lines.subList(1, lines.size())) {
        String[] fields = line.split(",", -1);
        Sender sender = new Sender(fields[2], fields[3]);
        long client = Long.parseLong(fields[1]);
        sessions.put(Key.of(sender, client), new Opened(Long.parseLong(fields[0]), sender, client));
      }
    });
  }
}
