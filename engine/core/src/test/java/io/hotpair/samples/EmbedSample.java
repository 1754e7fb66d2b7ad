package io.hotpair.samples;

import io.hotpair.engine.config.Settings;
import io.hotpair.engine.pipeline.InProcessAnswers;
import io.hotpair.engine.pipeline.InProcessIngress;
import io.hotpair.engine.replica.Replica;
import io.hotpair.engine.replica.ReplicaContext;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.agrona.DirectBuffer;

/** A trading engine that embeds a replica, and offers operations from its own process. */
final class EmbedSample {
  private EmbedSample() {}

  /** Offers some operations, once this node is the primary, and returns the last answer. */
  static long run(Settings settings, int operations) {
    AtomicLong tally = new AtomicLong();
    AtomicLong settled = new AtomicLong();
    AtomicLong dropped = new AtomicLong();
    InProcessAnswers answers =
        new InProcessAnswers() {
          @Override
          public void onAnswer(
              long clientSequence, long sequence, DirectBuffer buffer, int offset, int length) {
            tally.set(buffer.getLong(offset));
            settled.incrementAndGet();
          }

          @Override
          public void onDropped(long clientSequence) {
            dropped.incrementAndGet(); // not applied, so offer it again
          }

          @Override
          public void onUnknown(long clientSequence) {
            settled.incrementAndGet(); // possibly applied
          }
        };
    ReplicaContext context =
        new ReplicaContext().settings(settings).serviceFactory(TallyService::new);
    try (Replica replica = Replica.launch(context)) {
      InProcessIngress ingress = replica.ingress(answers);
      for (long offered = 0; settled.get() < operations && replica.isRunning(); ) {
        if (offered - dropped.get() == operations) {
          Thread.onSpinWait();
          continue;
        }
        switch (ingress.tryClaim(Long.BYTES)) {
          case InProcessIngress.CLAIMED -> {
            ingress.buffer().putLong(ingress.offset(), 1);
            ingress.commit();
            offered++;
          }
          case InProcessIngress.BACK_PRESSURED -> Thread.onSpinWait();
          case InProcessIngress.NOT_PRIMARY -> LockSupport.parkNanos(1_000_000);
          default -> throw new IllegalStateException();
        }
      }
      return tally.get();
    }
  }
}
