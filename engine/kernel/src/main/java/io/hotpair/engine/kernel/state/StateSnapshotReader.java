package io.hotpair.engine.kernel.state;

import io.hotpair.engine.kernel.model.Capacities;
import io.hotpair.engine.kernel.model.Capacity;
import io.hotpair.engine.kernel.model.Limit;
import io.hotpair.engine.kernel.model.RuleVersions;
import io.hotpair.engine.kernel.state.sbe.ClosedSessionsDecoder;
import io.hotpair.engine.kernel.state.sbe.EndingSessionDecoder;
import io.hotpair.engine.kernel.state.sbe.FirstGenerationDecoder;
import io.hotpair.engine.kernel.state.sbe.LastGenerationDecoder;
import io.hotpair.engine.kernel.state.sbe.LinkBindingDecoder;
import io.hotpair.engine.kernel.state.sbe.LossEpochDecoder;
import io.hotpair.engine.kernel.state.sbe.LostNameDecoder;
import io.hotpair.engine.kernel.state.sbe.MessageHeaderDecoder;
import io.hotpair.engine.kernel.state.sbe.NameChecksumsDecoder;
import io.hotpair.engine.kernel.state.sbe.NameMarksDecoder;
import io.hotpair.engine.kernel.state.sbe.NameStateDecoder;
import io.hotpair.engine.kernel.state.sbe.OutputStreamsDecoder;
import io.hotpair.engine.kernel.state.sbe.ReplacedRangeDecoder;
import io.hotpair.engine.kernel.state.sbe.ReplyStateDecoder;
import io.hotpair.engine.kernel.state.sbe.SessionStateDecoder;
import io.hotpair.engine.kernel.state.sbe.SessionWindowDecoder;
import io.hotpair.engine.kernel.state.sbe.StateEndDecoder;
import io.hotpair.engine.kernel.state.sbe.TimerStateDecoder;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.engine.service.SnapshotInput;
import io.hotpair.engine.service.SnapshotOutput;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.concurrent.UnsafeBuffer;

/** Reads the frames that {@link StateSnapshotWriter} wrote. Not thread-safe. */
final class StateSnapshotReader {
  private final Long2ObjectHashMap<Session> sessions;
  private final SessionNames names;
  private final TimerTable timers;
  private final OutputDigest outputs;
  private final ClosedSessions closed;
  private final OutputStreams streams;
  private final BlockPool pool;
  private final MessageHeaderDecoder header = new MessageHeaderDecoder();
  private final SessionStateDecoder sessionState = new SessionStateDecoder();
  private final ReplyStateDecoder replyState = new ReplyStateDecoder();
  private final TimerStateDecoder timerState = new TimerStateDecoder();
  private final ClosedSessionsDecoder closedSessions = new ClosedSessionsDecoder();
  private final OutputStreamsDecoder outputStreams = new OutputStreamsDecoder();
  private final NameStateDecoder nameState = new NameStateDecoder();
  private final LostNameDecoder lostName = new LostNameDecoder();
  private final LinkBindingDecoder linkBinding = new LinkBindingDecoder();
  private final FirstGenerationDecoder firstGeneration = new FirstGenerationDecoder();
  private final LastGenerationDecoder lastGeneration = new LastGenerationDecoder();
  private final NameChecksumsDecoder nameChecksums = new NameChecksumsDecoder();
  private final EndingSessionDecoder endingSession = new EndingSessionDecoder();
  private final SessionWindowDecoder sessionWindow = new SessionWindowDecoder();
  private final LossEpochDecoder lossEpoch = new LossEpochDecoder();
  private final ReplacedRangeDecoder replacedRange = new ReplacedRangeDecoder();
  private final NameMarksDecoder nameMarks = new NameMarksDecoder();
  private final StateEndDecoder stateEnd = new StateEndDecoder();
  private final UnsafeBuffer answer = new UnsafeBuffer(0, 0);
  private final Limit cacheBytes = Capacities.PRODUCTION.get(Capacity.REPLY_CACHE_BYTES);
  private Session session;
  private int repliesLeft;
  private long previousLoss;
  private long lastLoss;
  private ReplacedRecords replaced = ReplacedRecords.NONE;

  /** The window of the next session or name. */
  private int window;

  private RuleVersions rules;

  StateSnapshotReader(
      Long2ObjectHashMap<Session> sessions,
      SessionNames names,
      TimerTable timers,
      OutputDigest outputs,
      ClosedSessions closed,
      OutputStreams streams,
      int window,
      BlockPool pool) {
    this.pool = pool;
    this.window = window;
    this.sessions = sessions;
    this.names = names;
    this.timers = timers;
    this.outputs = outputs;
    this.closed = closed;
    this.streams = streams;
  }

  /**
   * Reads the sessions, timers and other tables from a snapshot. The tables must be empty before
   * the call. Afterwards, the input is positioned at the service's first frame. Returns the
   * snapshot's rules version.
   */
  RuleVersions read(SnapshotInput input) {
    SnapshotOutput handler = this::onFrame;
    while (rules == null) {
      if (!input.poll(handler)) {
        throw new IllegalArgumentException("it ends in the middle of the sessions and timers");
      }
    }
    return rules;
  }

  private void onFrame(DirectBuffer buffer, int offset, int length) {
    header.wrap(buffer, offset);
    int template = header.templateId();
    if (header.schemaId() != MessageHeaderDecoder.SCHEMA_ID
        || (repliesLeft > 0) != (template == ReplyStateDecoder.TEMPLATE_ID)) {
      throw new IllegalArgumentException("a session or timer frame is out of order");
    }
    int body = offset + MessageHeaderDecoder.ENCODED_LENGTH;
    switch (template) {
      case SessionStateDecoder.TEMPLATE_ID -> onSession(buffer, body, length);
      case SessionWindowDecoder.TEMPLATE_ID -> onWindow(buffer, body);
      case ReplyStateDecoder.TEMPLATE_ID -> onReply(buffer, body);
      case NameStateDecoder.TEMPLATE_ID -> onName(buffer, body, length);
      case LostNameDecoder.TEMPLATE_ID -> onLostName(buffer, body);
      case NameChecksumsDecoder.TEMPLATE_ID -> onChecksums(buffer, body);
      case EndingSessionDecoder.TEMPLATE_ID -> onEndingSession(buffer, body, length);
      case LinkBindingDecoder.TEMPLATE_ID -> onLinkBinding(buffer, body);
      case FirstGenerationDecoder.TEMPLATE_ID -> onFirstGeneration(buffer, body);
      case LastGenerationDecoder.TEMPLATE_ID -> onLastGeneration(buffer, body);
      case TimerStateDecoder.TEMPLATE_ID -> onTimer(buffer, body);
      case ClosedSessionsDecoder.TEMPLATE_ID -> onClosedSessions(buffer, body);
      case OutputStreamsDecoder.TEMPLATE_ID -> onOutputStreams(buffer, body);
      case LossEpochDecoder.TEMPLATE_ID -> onLossEpoch(buffer, body);
      case ReplacedRangeDecoder.TEMPLATE_ID -> onReplacedRange(buffer, body);
      case NameMarksDecoder.TEMPLATE_ID -> onNameMarks(buffer, body);
      case StateEndDecoder.TEMPLATE_ID -> onEnd(buffer, body);
      default -> throw new IllegalArgumentException("frame of an unknown kind among the sessions");
    }
  }

  private void onWindow(DirectBuffer buffer, int body) {
    sessionWindow.wrap(buffer, body, header.blockLength(), header.version());
    window = WindowField.of(sessionWindow.window());
    if (window == WindowField.ABSENT) {
      throw new IllegalArgumentException("a session window is " + sessionWindow.window());
    }
  }

  private void onSession(DirectBuffer buffer, int body, int frameLength) {
    sessionState.wrap(buffer, body, header.blockLength(), header.version());
    long id = sessionState.sessionId();
    long last = sessionState.lastClientSequence();
    repliesLeft = sessionState.replies();
    int streamId = sessionState.responseStreamId();
    requireText("the channel of a session", sessionState.responseChannelLength(), frameLength);
    String channel = sessionState.responseChannel();
    if (LinkSession.isLink(id)) {
      int end = channel.lastIndexOf(StateSnapshotWriter.LINK_EPOCH);
      session = new Session(id, streamId, channel.substring(0, end), window, pool);
      session.linkEpoch(LinkSession.storedEpoch(channel));
    } else {
      session = new Session(id, streamId, channel, window, pool);
    }
    session.onApplied(last);
    sessions.put(id, session);
  }

  /**
   * Checks a text's stated length before the text is decoded. SBE would allocate that many bytes
   * before checking any bounds.
   */
  private static void requireText(String what, int length, int frameLength) {
    if (length < 0 || length > frameLength) {
      throw new IllegalArgumentException(what + " is longer than its frame");
    }
  }

  private void onName(DirectBuffer buffer, int body, int frameLength) {
    nameState.wrap(buffer, body, header.blockLength(), header.version());
    repliesLeft = nameState.replies();
    long id = nameState.sessionId();
    session = id == 0 ? new Session(0, 0, "", window, pool) : openSession(id);
    if (session.hasLostName()) {
      throw new IllegalArgumentException("session " + id + " has a name, but has also lost it");
    }
    requireText("a session name", nameState.nameLength(), frameLength);
    String name = nameState.name();
    session.takeName(name, nameState.lastClientSequence());
    requireText("the key of a session name", nameState.clientKeyLength(), frameLength);
    names.restore(
        new SessionNames.Entry(
            name, nameState.clientKey(), nameState.generation(), nameState.holderId(), session));
  }

  private void onLostName(DirectBuffer buffer, int body) {
    lostName.wrap(buffer, body, header.blockLength(), header.version());
    openSession(lostName.sessionId())
        .loseName(lostName.isReleased() == 1 ? Session.Naming.RELEASED : Session.Naming.FENCED);
  }

  private void onChecksums(DirectBuffer buffer, int body) {
    if (session == null || session.checksums() == null) {
      throw new IllegalArgumentException("checksums do not follow a name");
    }
    nameChecksums.wrap(buffer, body, header.blockLength(), header.version());
    nameChecksums.wrapChecksums(answer);
    session.checksums().addAll(nameChecksums.firstClientSequence(), answer, 0, answer.capacity());
  }

  private void onEndingSession(DirectBuffer buffer, int body, int frameLength) {
    endingSession.wrap(buffer, body, header.blockLength(), header.version());
    Session ending = openSession(endingSession.sessionId());
    requireText("a session name", endingSession.nameLength(), frameLength);
    ending.formerName(endingSession.name());
    if (endingSession.isClosedByService() == 1) {
      ending.onClosedByService();
    }
  }

  private void onFirstGeneration(DirectBuffer buffer, int body) {
    if (session == null || session.naming() != Session.Naming.NAMED) {
      throw new IllegalArgumentException("a first generation does not follow a name");
    }
    firstGeneration.wrap(buffer, body, header.blockLength(), header.version());
    session.firstGeneration(firstGeneration.generation());
  }

  private void onNameMarks(DirectBuffer buffer, int body) {
    if (session == null || session.naming() != Session.Naming.NAMED) {
      throw new IllegalArgumentException("the times of a name follow no name");
    }
    nameMarks.wrap(buffer, body, header.blockLength(), header.version());
    session
        .times()
        .restore(nameMarks.olderNs(), nameMarks.newerNs(), nameMarks.newerClientSequence());
  }

  private void onLastGeneration(DirectBuffer buffer, int body) {
    lastGeneration.wrap(buffer, body, header.blockLength(), header.version());
    names.restoreLastGeneration(lastGeneration.generation());
  }

  private void onLinkBinding(DirectBuffer buffer, int body) {
    linkBinding.wrap(buffer, body, header.blockLength(), header.version());
    openSession(linkBinding.sessionId()).bindLink(linkBinding.clusterId());
  }

  private Session openSession(long id) {
    Session found = sessions.get(id);
    if (found == null) {
      throw new IllegalArgumentException("a name or a link refers to the unknown session " + id);
    }
    return found;
  }

  private void onReply(DirectBuffer buffer, int body) {
    replyState.wrap(buffer, body, header.blockLength(), header.version());
    long clientSequence = replyState.clientSequence();
    long sequence = replyState.sequence();
    boolean isRefusal = replyState.isRefusal() == 1;
    replyState.wrapAnswer(answer);
    if (clientSequence <= session.replies().newest()) {
      throw new IllegalArgumentException("a cached answer is out of order");
    }
    if (isRefusal && answer.capacity() > ReplicatedService.MAX_ANSWER_LENGTH) {
      throw new IllegalArgumentException("a cached refusal is too long");
    }
    if (isRefusal) {
      session.replies().keep(clientSequence, sequence, answer, answer.capacity(), true, cacheBytes);
    } else if (session.cachesReplies()) {
      session.replies().put(clientSequence, sequence, answer, answer.capacity(), cacheBytes);
    }
    repliesLeft--;
  }

  private void onTimer(DirectBuffer buffer, int body) {
    timerState.wrap(buffer, body, header.blockLength(), header.version());
    timers.schedule(timerState.correlationId(), timerState.deadlineNs());
  }

  private void onClosedSessions(DirectBuffer buffer, int body) {
    closedSessions.wrap(buffer, body, header.blockLength(), header.version());
    for (ClosedSessionsDecoder.SessionsDecoder row : closedSessions.sessions()) {
      closed.add(row.closedId());
    }
  }

  private void onOutputStreams(DirectBuffer buffer, int body) {
    if (streams == null) {
      throw new IllegalArgumentException(
          "it belongs to a service with outputs, but this service declares none");
    }
    outputStreams.wrap(buffer, body, header.blockLength(), header.version());
    for (OutputStreamsDecoder.StreamsDecoder row : outputStreams.streams()) {
      OutputStreams.Stream stream =
          new OutputStreams.Stream(row.number(), row.outputEpoch(), row.position(), row.mark());
      streams.restore(row.streamId(), stream);
    }
  }

  private void onLossEpoch(DirectBuffer buffer, int body) {
    previousLoss = lastLoss;
    lastLoss = lossEpoch.wrap(buffer, body, header.blockLength(), header.version()).epoch();
  }

  /** Returns the snapshot's {@link LossEpoch}, or 0 if it has none. */
  long lossEpoch() {
    return lastLoss;
  }

  long previousLossEpoch() {
    return previousLoss;
  }

  private void onReplacedRange(DirectBuffer buffer, int body) {
    replacedRange.wrap(buffer, body, header.blockLength(), header.version());
    replaced = replaced.with(replacedRange.first(), replacedRange.last());
  }

  ReplacedRecords replaced() {
    return replaced;
  }

  private void onEnd(DirectBuffer buffer, int body) {
    stateEnd.wrap(buffer, body, header.blockLength(), header.version());
    if (stateEnd.sessions() != sessions.size() || stateEnd.timers() != timers.size()) {
      throw new IllegalArgumentException(
          "it declares "
              + stateEnd.sessions()
              + " sessions and "
              + stateEnd.timers()
              + " timers, but "
              + sessions.size()
              + " and "
              + timers.size()
              + " were read");
    }
    outputs.restore(stateEnd.outputDigest());
    rules = SnapshotVersions.of(stateEnd);
  }
}
