package io.hotpair.engine.kernel.node.sessions;

import io.hotpair.engine.kernel.state.NameRequest;
import io.hotpair.engine.pipeline.NamedIngress;
import io.hotpair.engine.session.NamedSession;
import org.agrona.MutableDirectBuffer;

/**
 * The ingress of a named in-process session. It opens and releases the session's name, and accepts
 * operations only while the name is open.
 */
final class NamedRingIngress implements NamedIngress {
  private final RingIngress ingress;
  private final InProcessName name;
  private boolean isStarted;

  NamedRingIngress(RingIngress ingress, InProcessName name) {
    this.ingress = ingress;
    this.name = name;
  }

  @Override
  public int tryOpen() {
    ingress.requireNotClosed();
    if (name.isEnded()) {
      return ENDED;
    }
    NamedSession session = name.session();
    if (session == null) {
      int readiness = ingress.openSession();
      if (readiness != CLAIMED) {
        return readiness;
      }
      sendRequest();
      return BACK_PRESSURED;
    }
    if (!isStarted) {
      isStarted = true;
      ingress.continueAfter(session.lastApplied());
    }
    return OPEN;
  }

  /** Publishes the next name request, if one is due. Returns false if the queue is full. */
  private boolean sendRequest() {
    NameRequest request = name.takeRequest();
    if (request != null && !ingress.publish(request)) {
      name.onRequestDropped();
      return false;
    }
    return true;
  }

  @Override
  public NamedSession namedSession() {
    return name.session();
  }

  @Override
  public boolean releaseName() {
    ingress.requireNotClosed();
    return ingress.isIdlePrimary() && name.release() && sendRequest();
  }

  @Override
  public int tryClaim(int length) {
    ingress.requireClaimable(length);
    int state = tryOpen();
    if (state != OPEN) {
      return state;
    }
    return name.acceptsOperation() ? ingress.tryClaim(length) : BACK_PRESSURED;
  }

  @Override
  public MutableDirectBuffer buffer() {
    return ingress.buffer();
  }

  @Override
  public int offset() {
    return ingress.offset();
  }

  @Override
  public long nextClientSequence() {
    NamedSession session = name.session();
    if (session == null) {
      throw new IllegalStateException(
          "The next client sequence is not known yet. Call tryOpen() until it returns OPEN.");
    }
    return isStarted ? ingress.nextClientSequence() : session.lastApplied() + 1;
  }

  @Override
  public long commit() {
    return ingress.commit();
  }

  @Override
  public void abort() {
    ingress.abort();
  }

  @Override
  public void close() {
    name.onIngressClosed();
    ingress.close();
  }
}
