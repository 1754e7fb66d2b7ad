package io.hotpair.engine.internal.warmup;

import io.hotpair.engine.pipeline.InProcessAnswers;
import io.hotpair.engine.pipeline.InProcessIngress;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.agrona.DirectBuffer;

/** An in-process session on the primary of a scratch cluster. One thread sends. */
final class ScratchIngress implements InProcessAnswers, AutoCloseable {
  private final AtomicInteger unanswered = new AtomicInteger();
  private InProcessIngress ingress;

  private ScratchIngress() {}

  static ScratchIngress open(Function<InProcessAnswers, InProcessIngress> primary) {
    ScratchIngress session = new ScratchIngress();
    session.ingress = primary.apply(session);
    return session;
  }

  boolean trySend(DirectBuffer operation, int length) {
    if (ingress.tryClaim(length) != InProcessIngress.CLAIMED) {
      return false;
    }
    ingress.buffer().putBytes(ingress.offset(), operation, 0, length);
    unanswered.incrementAndGet();
    ingress.commit();
    return true;
  }

  boolean isAnswered() {
    return unanswered.get() == 0;
  }

  @Override
  public void onAnswer(
      long clientSequence, long sequence, DirectBuffer buffer, int offset, int length) {
    unanswered.decrementAndGet();
  }

  @Override
  public void onDropped(long clientSequence) {
    unanswered.decrementAndGet();
  }

  @Override
  public void onNoAnswer(long clientSequence, String reason) {
    unanswered.decrementAndGet();
  }

  @Override
  public void close() {
    ingress.close();
  }
}
