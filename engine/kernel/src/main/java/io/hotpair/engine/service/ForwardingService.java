package io.hotpair.engine.service;

import java.util.Objects;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * The base class of a service that wraps another. It forwards every callback, including those that
 * later releases add. Override the callbacks to change, and call {@code super} in them.
 */
public abstract class ForwardingService implements ReplicatedService {
  private final ReplicatedService delegate;

  /** Wraps a new, empty instance. */
  protected ForwardingService(ReplicatedService delegate) {
    this.delegate = Objects.requireNonNull(delegate, "delegate");
  }

  /** Returns the wrapped service. */
  public final ReplicatedService delegate() {
    return delegate;
  }

  @Override
  public String name() {
    return delegate.name();
  }

  @Override
  public int rulesVersion() {
    return delegate.rulesVersion();
  }

  @Override
  public void onRulesVersion(int version) {
    delegate.onRulesVersion(version);
  }

  @Override
  public void onStart(ServiceContext context) {
    delegate.onStart(context);
  }

  @Override
  public int onOperation(Operation operation, MutableDirectBuffer answer) {
    return delegate.onOperation(operation, answer);
  }

  @Override
  public int onFailedOperation(
      Operation operation, RuntimeException failure, MutableDirectBuffer answer) {
    return delegate.onFailedOperation(operation, failure, answer);
  }

  /** Hotpair calls only the overload with a session id, so override that overload. */
  @Override
  public final int onQuery(DirectBuffer query, int offset, int length, MutableDirectBuffer answer) {
    return delegate.onQuery(query, offset, length, answer);
  }

  @Override
  public int onQuery(
      long sessionId, DirectBuffer query, int offset, int length, MutableDirectBuffer answer) {
    return delegate.onQuery(sessionId, query, offset, length, answer);
  }

  @Override
  public void onTimer(long correlationId, long timestampNs) {
    delegate.onTimer(correlationId, timestampNs);
  }

  @Override
  public void onSessionOpen(long sessionId, long timestampNs) {
    delegate.onSessionOpen(sessionId, timestampNs);
  }

  /** Hotpair calls only the overload with a reason, so override that overload. */
  @Override
  public final void onSessionClose(long sessionId, long timestampNs) {
    delegate.onSessionClose(sessionId, timestampNs);
  }

  @Override
  public void onSessionClose(long sessionId, long timestampNs, CloseReason reason) {
    delegate.onSessionClose(sessionId, timestampNs, reason);
  }

  @Override
  public void onSessionNamed(long sessionId, String name, long timestampNs) {
    delegate.onSessionNamed(sessionId, name, timestampNs);
  }

  @Override
  public void onSkipped(SkippedEvent event) {
    delegate.onSkipped(event);
  }

  @Override
  public void onHistoryLoss(HistoryLoss loss) {
    delegate.onHistoryLoss(loss);
  }

  @Override
  public void onHistoryLossSkipped(HistoryLoss loss) {
    delegate.onHistoryLossSkipped(loss);
  }

  @Override
  public long digest() {
    return delegate.digest();
  }

  @Override
  public void writeSnapshot(SnapshotOutput output) {
    delegate.writeSnapshot(output);
  }

  @Override
  public void readSnapshot(SnapshotInput input) {
    delegate.readSnapshot(input);
  }

  @Override
  public void onInstanceDiscarded() {
    delegate.onInstanceDiscarded();
  }
}
