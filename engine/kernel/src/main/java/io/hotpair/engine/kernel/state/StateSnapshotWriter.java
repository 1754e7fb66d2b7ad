package io.hotpair.engine.kernel.state;

import io.hotpair.engine.kernel.model.Generations;
import io.hotpair.engine.kernel.model.Limit;
import io.hotpair.engine.kernel.model.RuleVersions;
import io.hotpair.engine.kernel.model.RulesFeature;
import io.hotpair.engine.kernel.state.sbe.ClosedSessionsEncoder;
import io.hotpair.engine.kernel.state.sbe.EndingSessionEncoder;
import io.hotpair.engine.kernel.state.sbe.FirstGenerationEncoder;
import io.hotpair.engine.kernel.state.sbe.LastGenerationEncoder;
import io.hotpair.engine.kernel.state.sbe.LinkBindingEncoder;
import io.hotpair.engine.kernel.state.sbe.LossEpochEncoder;
import io.hotpair.engine.kernel.state.sbe.LostNameEncoder;
import io.hotpair.engine.kernel.state.sbe.MessageHeaderEncoder;
import io.hotpair.engine.kernel.state.sbe.NameChecksumsEncoder;
import io.hotpair.engine.kernel.state.sbe.NameMarksEncoder;
import io.hotpair.engine.kernel.state.sbe.NameStateEncoder;
import io.hotpair.engine.kernel.state.sbe.OutputStreamsEncoder;
import io.hotpair.engine.kernel.state.sbe.ReplacedRangeEncoder;
import io.hotpair.engine.kernel.state.sbe.ReplyStateEncoder;
import io.hotpair.engine.kernel.state.sbe.SessionStateEncoder;
import io.hotpair.engine.kernel.state.sbe.SessionWindowEncoder;
import io.hotpair.engine.kernel.state.sbe.StateEndEncoder;
import io.hotpair.engine.kernel.state.sbe.TimerStateEncoder;
import io.hotpair.engine.service.SnapshotOutput;
import java.util.Comparator;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.collections.LongArrayList;

/**
 * Writes sessions, cached answers and timers as snapshot frames. Equal content produces equal
 * bytes. Not thread-safe.
 */
final class StateSnapshotWriter {
  /**
   * The separator between a link's stream name and the epoch of the link's last output. A snapshot
   * stores both values in the session's channel field.
   */
  static final char LINK_EPOCH = '@';

  private final SnapshotOutput output;
  private final Limit idsPerFrame;
  private final ExpandableArrayBuffer frame = new ExpandableArrayBuffer();
  private final MessageHeaderEncoder header = new MessageHeaderEncoder();
  private final SessionStateEncoder sessionState = new SessionStateEncoder();
  private final ReplyStateEncoder replyState = new ReplyStateEncoder();
  private final TimerStateEncoder timerState = new TimerStateEncoder();
  private final ClosedSessionsEncoder closedSessions = new ClosedSessionsEncoder();
  private final OutputStreamsEncoder outputStreams = new OutputStreamsEncoder();
  private final NameStateEncoder nameState = new NameStateEncoder();
  private final LostNameEncoder lostName = new LostNameEncoder();
  private final LinkBindingEncoder linkBinding = new LinkBindingEncoder();
  private final FirstGenerationEncoder firstGeneration = new FirstGenerationEncoder();
  private final LastGenerationEncoder lastGeneration = new LastGenerationEncoder();
  private final NameChecksumsEncoder nameChecksums = new NameChecksumsEncoder();
  private final EndingSessionEncoder endingSession = new EndingSessionEncoder();
  private final SessionWindowEncoder sessionWindow = new SessionWindowEncoder();
  private final LossEpochEncoder lossEpoch = new LossEpochEncoder();
  private final ReplacedRangeEncoder replacedRange = new ReplacedRangeEncoder();
  private final NameMarksEncoder nameMarks = new NameMarksEncoder();
  private final StateEndEncoder stateEnd = new StateEndEncoder();
  private boolean hasWindows;
  private int lastWindow;

  StateSnapshotWriter(SnapshotOutput output, Limit idsPerFrame) {
    this.idsPerFrame = idsPerFrame;
    this.output = output;
  }

  void write(
      Long2ObjectHashMap<Session> sessions,
      SessionNames names,
      TimerTable timers,
      OutputDigest outputs,
      ClosedSessions closed,
      OutputStreams streams,
      RuleVersions rules,
      LossEpoch loss) {
    hasWindows = RulesFeature.SESSIONS_KEEP_THEIR_WINDOW.isIn(rules);
    List<Session> sorted =
        sessions.values().stream().sorted(Comparator.comparingLong(Session::id)).toList();
    sorted.forEach(this::session);
    timers.forEachSorted(this::timer);
    closedSessions(closed);
    for (SessionNames.Entry entry : names.entries()) {
      name(entry, sessions.get(entry.session().id()) == entry.session());
    }
    sorted.stream().filter(Session::hasLostName).forEach(this::lostName);
    sorted.forEach(this::endingSession);
    if (!Generations.isSequence(names.lastGeneration())) {
      lastGeneration.wrapAndApplyHeader(frame, 0, header).generation(names.lastGeneration());
      output.frame(frame, 0, lastGeneration.limit());
    }
    if (streams != null) {
      outputStreams(streams);
    }
    for (long epoch : new long[] {loss.previous(), loss.applied()}) {
      if (epoch != 0) {
        lossEpoch.wrapAndApplyHeader(frame, 0, header).epoch(epoch);
        output.frame(frame, 0, lossEpoch.limit());
      }
    }
    for (ReplacedRecords.Range range : loss.replaced().ranges()) {
      replacedRange.wrapAndApplyHeader(frame, 0, header).first(range.first()).last(range.last());
      output.frame(frame, 0, replacedRange.limit());
    }
    stateEnd
        .wrapAndApplyHeader(frame, 0, header)
        .outputDigest(outputs.value())
        .sessions(sessions.size())
        .timers(timers.size())
        .hotpairRules(rules.hotpair())
        .serviceRules(rules.service());
    output.frame(frame, 0, stateEnd.limit());
  }

  private void window(Session session) {
    if (hasWindows && session.window() != lastWindow) {
      lastWindow = session.window();
      sessionWindow.wrapAndApplyHeader(frame, 0, header).window(lastWindow);
      output.frame(frame, 0, sessionWindow.limit());
    }
  }

  private void session(Session session) {
    window(session);
    ReplyCache replies = session.replies();
    // The answers of a named session are written with its name.
    long[] kept = session.naming() == Session.Naming.NAMED ? new long[0] : replies.keptSorted();
    sessionState
        .wrapAndApplyHeader(frame, 0, header)
        .sessionId(session.id())
        .lastClientSequence(session.lastClientSequence())
        .responseStreamId(session.responseStreamId())
        .replies(kept.length)
        .responseChannel(
            session.isLink()
                ? session.responseChannel() + LINK_EPOCH + session.linkEpoch()
                : session.responseChannel());
    output.frame(frame, 0, sessionState.limit());
    replies(replies, kept);
    if (session.linkCluster() != 0) {
      linkBinding
          .wrapAndApplyHeader(frame, 0, header)
          .sessionId(session.id())
          .clusterId(session.linkCluster());
      output.frame(frame, 0, linkBinding.limit());
    }
  }

  private void name(SessionNames.Entry entry, boolean isOpen) {
    Session session = entry.session();
    window(session);
    long[] kept = session.replies().keptSorted();
    nameState
        .wrapAndApplyHeader(frame, 0, header)
        .generation(entry.generation())
        .holderId(entry.holderId())
        .sessionId(isOpen ? session.id() : 0)
        .lastClientSequence(session.lastClientSequence())
        .replies(kept.length)
        .name(entry.name())
        .clientKey(entry.clientKey());
    output.frame(frame, 0, nameState.limit());
    replies(session.replies(), kept);
    if (session.firstGeneration() != 0) {
      firstGeneration.wrapAndApplyHeader(frame, 0, header).generation(session.firstGeneration());
      output.frame(frame, 0, firstGeneration.limit());
    }
    NameTimes times = session.times();
    if (times.newerClientSequence() != 0) {
      nameMarks
          .wrapAndApplyHeader(frame, 0, header)
          .olderNs(times.olderNs())
          .newerNs(times.newerNs())
          .newerClientSequence(times.newerClientSequence());
      output.frame(frame, 0, nameMarks.limit());
    }
    DirectBuffer checksums = session.checksums().encode();
    if (checksums.capacity() > 0) {
      nameChecksums
          .wrapAndApplyHeader(frame, 0, header)
          .firstClientSequence(session.checksums().first())
          .putChecksums(checksums, 0, checksums.capacity());
      output.frame(frame, 0, nameChecksums.limit());
    }
  }

  private void endingSession(Session session) {
    if (session.isClosedByService() || (session.hasLostName() && !session.name().isEmpty())) {
      endingSession
          .wrapAndApplyHeader(frame, 0, header)
          .sessionId(session.id())
          .isClosedByService((short) (session.isClosedByService() ? 1 : 0))
          .name(session.name());
      output.frame(frame, 0, endingSession.limit());
    }
  }

  private void lostName(Session session) {
    lostName
        .wrapAndApplyHeader(frame, 0, header)
        .sessionId(session.id())
        .isReleased((short) (session.naming() == Session.Naming.RELEASED ? 1 : 0));
    output.frame(frame, 0, lostName.limit());
  }

  private void replies(ReplyCache replies, long[] kept) {
    for (long clientSequence : kept) {
      replyState
          .wrapAndApplyHeader(frame, 0, header)
          .clientSequence(clientSequence)
          .sequence(replies.sequence(clientSequence))
          .isRefusal((short) (replies.isRefusal(clientSequence) ? 1 : 0))
          .putAnswer(replies.buffer(clientSequence), 0, replies.length(clientSequence));
      output.frame(frame, 0, replyState.limit());
    }
  }

  private void closedSessions(ClosedSessions closed) {
    LongArrayList ids = new LongArrayList();
    closed.forEach(ids::addLong);
    for (int from = 0; from < ids.size(); from += idsPerFrame.intValue()) {
      int end = from + (int) idsPerFrame.cap(ids.size() - from);
      ClosedSessionsEncoder.SessionsEncoder rows =
          closedSessions.wrapAndApplyHeader(frame, 0, header).sessionsCount(end - from);
      for (int i = from; i < end; i++) {
        rows.next().closedId(ids.getLong(i));
      }
      output.frame(frame, 0, closedSessions.limit());
    }
  }

  private void outputStreams(OutputStreams streams) {
    long[] ids = streams.idsSorted();
    for (int from = 0; from < ids.length; from += idsPerFrame.intValue()) {
      int end = from + (int) idsPerFrame.cap(ids.length - from);
      OutputStreamsEncoder.StreamsEncoder rows =
          outputStreams.wrapAndApplyHeader(frame, 0, header).streamsCount(end - from);
      for (int i = from; i < end; i++) {
        OutputStreams.Stream stream = streams.stream(ids[i]);
        rows.next()
            .streamId(ids[i])
            .number(stream.number())
            .outputEpoch(stream.epoch())
            .position(stream.position())
            .mark(stream.mark());
      }
      output.frame(frame, 0, outputStreams.limit());
    }
  }

  private void timer(long correlationId, long deadlineNs) {
    timerState
        .wrapAndApplyHeader(frame, 0, header)
        .correlationId(correlationId)
        .deadlineNs(deadlineNs);
    output.frame(frame, 0, timerState.limit());
  }
}
