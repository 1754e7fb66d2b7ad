package io.hotpair.engine.kernel.client;

import io.hotpair.engine.kernel.state.NameReply;
import io.hotpair.engine.kernel.state.NameRequest;
import io.hotpair.engine.session.NameGate;
import io.hotpair.engine.session.NamedSession;
import io.hotpair.engine.session.NamedSessionListener;
import io.hotpair.engine.session.SessionName;
import io.hotpair.journal.sbe.NameAction;
import org.jspecify.annotations.Nullable;

/**
 * The client's state machine for opening and releasing a session name. Remote and in-process
 * clients both use this class. It has no network and no clock: the caller keeps sending the result
 * of {@link #request}, and passes each reply to {@link #onReply}. Not thread-safe.
 *
 * <p>A name gets a new generation number each time it is opened, and an open request must state the
 * current generation. A new process learns that number from the refusal of its first request, and
 * then asks again. Only a live process can ask again, so a delayed request from a dead process
 * cannot evict the name's holder (C2).
 */
public final class NameClaim {
  private final SessionName name;
  private final long holderId;
  private final @Nullable NameGate gate;
  private final int window;
  private final NamedSessionListener listener;
  private State state = State.OPENING;
  private long generation;
  private NamedSession session;

  private enum State {
    /** The client is asking to open the name, which fences any session that holds it. */
    OPENING,
    /** The name exists, and the gate has yet to allow the next attempt to open it. */
    AT_GATE,
    /** The client has the name, and is telling the primary which client sequence to expect next. */
    RESUMING,
    OPEN,
    RELEASING,
    ENDED
  }

  /**
   * Creates a claim on a name for a session. The session must be new.
   *
   * @param window the cluster's {@code hotpair.session.window}.
   */
  public NameClaim(SessionName name, long sessionId, int window, NamedSessionListener listener) {
    this(name, sessionId, window, listener, null);
  }

  /** With a gate, the gate alone decides whether this claim replaces the name's holder. */
  NameClaim(
      SessionName name,
      long sessionId,
      int window,
      NamedSessionListener listener,
      @Nullable NameGate gate) {
    this.name = name;
    this.gate = gate;
    this.window = window;
    this.listener = listener;
    NamedSession previous = name.previous();
    holderId = previous == null ? sessionId : previous.holderId();
    generation = previous == null || gate != null ? 0 : previous.generation();
  }

  /**
   * Returns the request that the caller should send until a reply arrives, or null if there is
   * none.
   */
  public NameRequest request() {
    return switch (state) {
      case OPENING -> request(NameAction.OPEN, 0);
      case RESUMING -> request(NameAction.RESUME, session.lastApplied());
      case RELEASING -> request(NameAction.RELEASE, 0);
      case AT_GATE, OPEN, ENDED -> null;
    };
  }

  /** Asks the gate, if the claim waits for it. Returns true if a new request is due at once. */
  boolean pollGate() {
    boolean isAllowed = state == State.AT_GATE && gate.mayOpen();
    if (isAllowed) {
      state = State.OPENING;
    }
    return isAllowed;
  }

  private boolean isOpening() {
    return state == State.OPENING || state == State.AT_GATE;
  }

  private NameRequest request(NameAction action, long lastApplied) {
    return new NameRequest(action, name.name(), generation, holderId, lastApplied);
  }

  /** Handles a reply, which may be a duplicate. Returns true if a new request is due at once. */
  public boolean onReply(NameReply reply) {
    if (state == State.ENDED) {
      return false;
    }
    switch (reply.result()) {
      case OTHER_GENERATION -> {
        return isOpening() && onOtherGeneration(reply);
      }
      case OPENED -> {
        return isOpening() && onOpened(reply);
      }
      case RESUMED -> {
        if (state == State.RESUMING) {
          open();
        }
      }
      case FENCED -> fence(reply.lastApplied(), "opened");
      case RELEASED -> {
        state = State.ENDED;
        listener.onNameReleased();
      }
      case REFUSED, NULL_VAL -> {
        state = State.ENDED;
        listener.onNameRefused(reply.reason());
      }
    }
    return false;
  }

  private boolean onOtherGeneration(NameReply reply) {
    // If the holder is the same, an earlier attempt of this process succeeded and its reply was
    // lost.
    if (gate == null && name.previous() != null && reply.holderId() != holderId) {
      fence(NamedSession.UNKNOWN, reply.generation() == 0 ? "released" : "opened");
      return false;
    }
    boolean isNew = reply.generation() != generation;
    generation = reply.generation();
    if (isNew && gate != null) {
      state = State.AT_GATE;
      gate.onNameInUse(reply.holderId(), reply.lastApplied());
    }
    return isNew && gate == null;
  }

  private boolean onOpened(NameReply reply) {
    long last = reply.lastApplied();
    long firstRedelivered = Math.max(Math.min(name.answersAfter(), last), last - window) + 1;
    generation = reply.generation();
    session = new NamedSession(name.name(), generation, holderId, last, firstRedelivered);
    if (last == 0) {
      open();
      return false;
    }
    state = State.RESUMING;
    return true;
  }

  private void open() {
    state = State.OPEN;
    listener.onNameOpened(session);
  }

  private void fence(long lastApplied, String whatHappened) {
    state = State.ENDED;
    listener.onFenced(
        lastApplied,
        "Another process has "
            + whatHappened
            + " the session name '"
            + name.name()
            + "'. This process is fenced: none of its operations is applied from now on. Stop it,"
            + " or give each process its own name.");
  }

  /**
   * Starts to release the session's name if the name is open. Returns whether a release is in
   * progress.
   */
  public boolean release() {
    if (state == State.OPEN) {
      state = State.RELEASING;
    }
    return state == State.RELEASING;
  }

  /**
   * Ends the session and reports it to the listener as lost. Has no effect if the session has
   * already ended.
   */
  public void lose(String reason) {
    if (state != State.ENDED) {
      state = State.ENDED;
      listener.onSessionLost(reason);
    }
  }
}
