package io.hotpair.engine.kernel.state;

import io.hotpair.engine.service.CloseReason;
import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.engine.service.SnapshotInput;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;

/**
 * Calls the service for a {@link ReplicatedState}. It gives the service clean buffers (S1), turns a
 * failure of this node into an exception even if the service catches it (S2), and remembers whether
 * a callback has left the state in doubt. Not thread-safe.
 */
final class ServiceCalls {
  /** The callbacks that may change the state, besides an operation. */
  private enum Callback {
    SESSION_OPEN,
    SESSION_NAMED,
    SESSION_CLOSE,
    TIMER,
    RULES_VERSION
  }

  private final ReplicatedService service;
  private final HostFailure hostFailure;
  private final ServiceInput input = new ServiceInput();
  private final ServiceBuffer answer;
  private final AtomicLong restoredFrames = new AtomicLong();
  private Consumer<String> onInvalidLength = mistake -> {};

  /** The operation that the service is applying. It stays set if the service throws anything. */
  private long failedAt;

  private long lastSenderId;

  /** Whether another callback that may change the state is running, or has thrown. */
  private boolean isRunning;

  private boolean isChangingVersion;

  ServiceCalls(ReplicatedService service, HostFailure hostFailure) {
    this.service = service;
    this.hostFailure = hostFailure;
    answer = ServiceBuffer.forAnswers(hostFailure::record);
  }

  void onInvalidLength(Consumer<String> listener) {
    onInvalidLength = listener;
  }

  void watchReads(Consumer<String> listener) {
    input.watch(listener);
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
    failedAt = operation.sequence();
    lastSenderId = operation.sessionId();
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
    failedAt = 0;
    return accepted;
  }

  /** Returns a negative length. Earlier releases have added the service's own to their digests. */
  private int reportInvalid(Operation operation, int length) {
    onInvalidLength.accept(
        "returns " + length + " as the length of an answer (record " + operation.sequence() + ")");
    return Math.min(length, -1);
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

  void onRulesVersion(int version) {
    isChangingVersion = true;
    run(Callback.RULES_VERSION, version, 0, null, null);
    isChangingVersion = false;
  }

  void onTimer(long correlationId, long timestampNs) {
    run(Callback.TIMER, correlationId, timestampNs, null, null);
  }

  /** Takes no lambda, because linking one stalls the first session for milliseconds. */
  private void run(Callback callback, long id, long timestampNs, String name, CloseReason reason) {
    isRunning = true;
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
        case RULES_VERSION -> service.onRulesVersion((int) id);
      }
    } finally {
      hostFailure.rethrow();
    }
    isRunning = false;
  }

  void readSnapshot(SnapshotInput snapshot) {
    SnapshotInput frames = input.of(snapshot);
    service.readSnapshot(
        handler -> {
          boolean hasFrame = frames.poll(handler);
          restoredFrames.lazySet(restoredFrames.get() + (hasFrame ? 1 : 0));
          return hasFrame;
        });
  }

  long restoredFrames() {
    return restoredFrames.get();
  }

  long failedAt() {
    return hostFailure.hasOccurred() ? 0 : failedAt;
  }

  /** Returns the session of the last operation that the service was given. */
  long lastSenderId() {
    return lastSenderId;
  }

  /** A change of the version does not count, because it also precedes every restore. */
  boolean isApplyingRecord() {
    return isInDoubt() && !isChangingVersion;
  }

  boolean isInDoubt() {
    return failedAt != 0 || isRunning;
  }
}
