package io.hotpair.engine.kernel.state;

import io.hotpair.engine.kernel.model.ViewNumbers;
import io.hotpair.engine.service.CloseReason;
import io.hotpair.engine.service.HistoryLoss;
import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.engine.service.SkippedEvent;
import io.hotpair.engine.service.SkippedEvent.Kind;
import io.hotpair.engine.service.SnapshotInput;
import io.hotpair.journal.record.SkipTable;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Calls the service for a {@link ReplicatedState}. It gives the service clean buffers (S1), turns a
 * failure of this node into an exception even if the service catches it (S2), leaves out the calls
 * that an operator has skipped (S7), and remembers whether a callback has left the state in doubt.
 * Not thread-safe.
 */
final class ServiceCalls {
  private ReplicatedService service;
  private final HostFailure hostFailure;
  private final ServiceInput input = new ServiceInput();
  private final ServiceBuffer answer;
  private final AtomicLong restoredFrames = new AtomicLong();
  private Consumer<String> onInvalidLength = mistake -> {};

  private Supplier<SkipTable> skips = () -> SkipTable.NONE;
  private boolean areSkipsReported;

  // The current record, and the number of calls that it has caused, including skipped ones.
  private long epoch;
  private long sequence;
  private int callCount;

  /** The callback that is running, or null. It stays set if the service throws anything. */
  private Callback running;

  /** The session, timer or loss epoch of the latest event. */
  private long eventId;

  private boolean isReportingSkip;
  private boolean isOperationSkipped;

  /** The call of {@code onRulesVersion} that is running, or null. */
  private @Nullable VersionCall versionCall;

  /** Why {@code onRulesVersion} is called (S13). */
  enum VersionCall {
    ACTIVATION,
    /** The call precedes a snapshot, and has no effect on Hotpair's state. */
    RESTORE,
    /** The rules do not tell the two apart. */
    EARLIER_RULES
  }

  /** The callbacks that a record can cause, and an operator can skip. */
  private enum Callback {
    OPERATION("onOperation", Kind.OPERATION),
    TIMER("onTimer", Kind.TIMER),
    SESSION_OPEN("onSessionOpen", Kind.SESSION_OPEN),
    SESSION_NAMED("onSessionNamed", Kind.SESSION_NAMED),
    SESSION_CLOSE("onSessionClose", Kind.SESSION_CLOSE),
    /** It has no {@link Kind}, because a new one would break the services that switch over all. */
    HISTORY_LOSS("onHistoryLoss", null);

    private final String method;
    private final @Nullable Kind kind;

    Callback(String method, @Nullable Kind kind) {
      this.method = method;
      this.kind = kind;
    }
  }

  ServiceCalls(ReplicatedService service, HostFailure hostFailure) {
    this.service = service;
    this.hostFailure = hostFailure;
    answer = ServiceBuffer.forAnswers(hostFailure::record);
  }

  /** Directs all calls to another instance. There are no calls while it is null. */
  void service(@Nullable ReplicatedService instance) {
    service = instance;
  }

  void onInvalidLength(Consumer<String> listener) {
    onInvalidLength = listener;
  }

  void watchReads(Consumer<String> listener) {
    input.watch(listener);
  }

  void skipping(Supplier<SkipTable> source) {
    skips = source;
  }

  void reportSkips(boolean value) {
    areSkipsReported = value;
  }

  /** Begins the calls for a record. */
  void at(long recordEpoch, long recordSequence) {
    epoch = recordEpoch;
    sequence = recordSequence;
    callCount = 0;
  }

  /** Counts the record's next call, and returns whether it must be left out. */
  private boolean isNextSkipped() {
    return skips.get().contains(epoch, sequence, callCount++);
  }

  private void reportSkip(Callback skipped, long timestampNs, Operation operation) {
    if (areSkipsReported && !isNextSkipped()) {
      running = skipped;
      isReportingSkip = true;
      try {
        service.onSkipped(new SkippedEvent(skipped.kind, eventId, timestampNs, operation));
      } finally {
        hostFailure.rethrow();
      }
      running = null;
      isReportingSkip = false;
    }
  }

  /**
   * Applies an operation, and returns the length of its {@link #answer}. The length is negative if
   * the service has returned an impossible one.
   */
  int onOperation(Operation operation, boolean areBuffersClean) {
    Operation seen = operation;
    if (areBuffersClean) {
      seen = input.of(operation);
      answer.reset();
    }
    sequence = operation.sequence();
    eventId = operation.sessionId();
    isOperationSkipped = isNextSkipped();
    if (isOperationSkipped) {
      reportSkip(Callback.OPERATION, operation.timestampNs(), seen);
      return 0;
    }
    running = Callback.OPERATION;
    int length;
    try {
      length = service.onOperation(seen, answer);
    } catch (RuntimeException e) {
      hostFailure.rethrow();
      length = service.onFailedOperation(seen, e, answer);
    } finally {
      hostFailure.rethrow();
    }
    int accepted = answer.acceptLength(length) ? length : reportInvalid(operation, length);
    running = null;
    return accepted;
  }

  /** Returns a negative length. Earlier releases have added the service's own to their digests. */
  private int reportInvalid(Operation operation, int length) {
    onInvalidLength.accept(
        "returns " + length + " as the length of an answer (record " + operation.sequence() + ")");
    return Math.min(length, -1);
  }

  /** Returns whether an operator has skipped the last operation. */
  boolean isOperationSkipped() {
    return isOperationSkipped;
  }

  /** Returns the buffer that has the last operation's answer at index 0. */
  DirectBuffer answer() {
    return answer.content();
  }

  int onQuery(long sessionId, DirectBuffer query, int offset, int length, ServiceBuffer to) {
    input.load("query", query, offset, length);
    to.reset();
    int answerLength = service.onQuery(sessionId, input.buffer(), input.offset(), length, to);
    if (answerLength <= ReplicatedService.MAX_ANSWER_LENGTH && !to.acceptLength(answerLength)) {
      throw new IllegalStateException(
          "onQuery returned " + answerLength + ", which is not the length of what it wrote");
    }
    return answerLength;
  }

  void onSessionOpen(long sessionId, long timestampNs) {
    run(Callback.SESSION_OPEN, sessionId, timestampNs, null, null);
  }

  void onSessionClose(long sessionId, long timestampNs) {
    run(Callback.SESSION_CLOSE, sessionId, timestampNs, null, null);
  }

  void onSessionClose(long sessionId, long timestampNs, CloseReason reason) {
    run(Callback.SESSION_CLOSE, sessionId, timestampNs, null, reason);
  }

  void onSessionNamed(long sessionId, String name, long timestampNs) {
    run(Callback.SESSION_NAMED, sessionId, timestampNs, name, null);
  }

  void onRulesVersion(int version, VersionCall call) {
    versionCall = call;
    try {
      service.onRulesVersion(version);
    } finally {
      hostFailure.rethrow();
    }
    versionCall = null;
  }

  boolean isRestoringVersion() {
    return versionCall == VersionCall.RESTORE;
  }

  void onTimer(long correlationId, long timestampNs) {
    run(Callback.TIMER, correlationId, timestampNs, null, null);
  }

  /** Takes no lambda, because linking one stalls the first session for milliseconds. */
  private void run(Callback callback, long id, long timestampNs, String name, CloseReason reason) {
    eventId = id;
    if (isNextSkipped()) {
      reportSkip(callback, timestampNs, null);
      return;
    }
    running = callback;
    try {
      switch (callback) {
        case SESSION_OPEN -> service.onSessionOpen(id, timestampNs);
        case SESSION_NAMED -> service.onSessionNamed(id, name, timestampNs);
        case SESSION_CLOSE -> {
          if (reason == null) {
            service.onSessionClose(id, timestampNs);
          } else {
            service.onSessionClose(id, timestampNs, reason);
          }
        }
        case TIMER -> service.onTimer(id, timestampNs);
        case OPERATION, HISTORY_LOSS -> throw new IllegalArgumentException(callback.method);
      }
    } finally {
      hostFailure.rethrow();
    }
    running = null;
  }

  void onHistoryLoss(HistoryLoss loss) {
    eventId = loss.epoch();
    boolean isSkipped = isNextSkipped();
    if (isSkipped && isNextSkipped()) {
      return;
    }
    running = Callback.HISTORY_LOSS;
    isReportingSkip = isSkipped;
    try {
      if (isSkipped) {
        service.onHistoryLossSkipped(loss);
      } else {
        service.onHistoryLoss(loss);
      }
    } finally {
      hostFailure.rethrow();
    }
    running = null;
    isReportingSkip = false;
  }

  void readSnapshot(SnapshotInput snapshot) {
    SnapshotInput frames = input.of(snapshot);
    service.readSnapshot(handler -> {
      boolean hasFrame = frames.poll(handler);
      restoredFrames.lazySet(restoredFrames.get() + (hasFrame ? 1 : 0));
      return hasFrame;
    });
  }

  long restoredFrames() {
    return restoredFrames.get();
  }

  long failedAt() {
    return hostFailure.hasOccurred() || running == null ? 0 : sequence;
  }

  /** Returns the number of the latest call within its record. */
  int lastCall() {
    return callCount - 1;
  }

  /** Returns the name of the callback that has thrown. */
  String failedCallback() {
    if (!isReportingSkip) {
      return running.method;
    }
    return running == Callback.HISTORY_LOSS ? "onHistoryLossSkipped" : "onSkipped";
  }

  /** Describes the timer, the loss or the session whose callback has thrown. */
  String failedSender(ServiceSessions sessions) {
    if (running == Callback.TIMER) {
      return "timer " + eventId;
    }
    if (running == Callback.HISTORY_LOSS) {
      return "the possible loss of history before epoch " + ViewNumbers.format(eventId);
    }
    Session session = sessions.find(eventId);
    return session == null ? "session " + eventId : session.sender();
  }

  boolean isApplyingRecord() {
    return running != null || versionCall == VersionCall.ACTIVATION;
  }

  boolean isInDoubt() {
    return running != null || versionCall != null;
  }
}
