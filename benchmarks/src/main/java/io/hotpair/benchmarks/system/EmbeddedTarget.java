package io.hotpair.benchmarks.system;

import io.hotpair.engine.lab.harness.load.LoadTarget;
import io.hotpair.engine.pipeline.InProcessAnswers;
import io.hotpair.engine.pipeline.InProcessIngress;
import io.hotpair.engine.process.CommandException;
import io.hotpair.engine.replica.Replica;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.DirectBuffer;

/** A client in the primary's process. Its answers arrive in order on the apply thread. */
final class EmbeddedTarget implements LoadTarget, InProcessAnswers {
  /** The size of the timestamp ring, which exceeds the maximum number of unanswered operations. */
  private static final int CAPACITY = 1 << 20;

  private final AnswerSink sink;
  private final InProcessIngress ingress;
  private final long[] answeredNs = new long[CAPACITY];
  private final AtomicLong answered = new AtomicLong();
  private volatile boolean isDropped;
  private long polled;

  EmbeddedTarget(Replica replica, AnswerSink sink) {
    this.sink = sink;
    ingress = replica.ingress(this);
  }

  @Override
  public long offer(DirectBuffer buffer, int offset, int length) {
    if (ingress.tryClaim(length) != InProcessIngress.CLAIMED) {
      return NO_ROOM;
    }
    ingress.buffer().putBytes(ingress.offset(), buffer, offset, length);
    return ingress.commit();
  }

  @Override
  public int poll() {
    if (isDropped) {
      throw new CommandException("the node in this process is no longer primary");
    }
    long first = polled;
    long last = answered.get();
    while (polled < last) {
      polled++;
      sink.onAnswer(polled, answeredNs[(int) polled & (CAPACITY - 1)]);
    }
    return (int) (polled - first);
  }

  @Override
  public void onAnswer(
      long clientSequence, long sequence, DirectBuffer buffer, int offset, int length) {
    answeredNs[(int) clientSequence & (CAPACITY - 1)] = System.nanoTime();
    answered.lazySet(clientSequence);
  }

  @Override
  public void onDropped(long clientSequence) {
    isDropped = true;
  }

  @Override
  public void close() {
    ingress.close();
  }
}
