package io.hotpair.engine.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.client.AnswerListener;
import io.hotpair.engine.client.HotpairClient;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.internal.snapshot.OperationSkipper;
import io.hotpair.engine.internal.snapshot.SnapshotException;
import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.engine.service.SnapshotInput;
import io.hotpair.engine.service.SnapshotOutput;
import io.hotpair.journal.ChronicleJournal;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.collections.LongArrayList;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * An operation that makes the service throw stops the cluster, until an operator skips the
 * operation.
 */
@Tag("slow")
class OperationSkipperTest implements AnswerListener {
  private static final long POISON = -1;
  private static final int OPERATIONS = 50;

  @TempDir private Path directory;
  private final AtomicLong poisonedAt = new AtomicLong();
  private final LongArrayList answers = new LongArrayList();
  private final UnsafeBuffer operation = new UnsafeBuffer(new byte[Long.BYTES]);

  /** Sums operations. For the poison operation, it changes half of its state and then throws. */
  private final class Fragile implements ReplicatedService {
    private final UnsafeBuffer frame = new UnsafeBuffer(new byte[Long.BYTES]);
    private long sum;

    @Override
    public int onOperation(Operation given, MutableDirectBuffer answer) {
      long value = given.buffer().getLong(given.offset());
      sum += value;
      if (value == POISON) {
        poisonedAt.set(given.sequence());
        throw new IllegalStateException("a poisonous value");
      }
      answer.putLong(0, sum);
      return Long.BYTES;
    }

    @Override
    public long digest() {
      return sum;
    }

    @Override
    public void writeSnapshot(SnapshotOutput output) {
      frame.putLong(0, sum);
      output.frame(frame, 0, Long.BYTES);
    }

    @Override
    public void readSnapshot(SnapshotInput input) {
      input.poll((buffer, offset, length) -> sum = buffer.getLong(offset));
    }
  }

  private void offer(HotpairClient client, long value) {
    operation.putLong(0, value);
    PairHarness.await("room", client, () -> client.offer(operation, 0, Long.BYTES) > 0);
  }

  private RuntimeException leaveOut(PairHarness pair, int nodeId, long sequence) {
    Path node = Path.of(pair.settings(nodeId).get(Setting.DIR));
    try (ChronicleJournal journal =
        ChronicleJournal.open(
            new ChronicleJournal.Context()
                .directory(node)
                .clusterName(pair.settings(nodeId).get(Setting.CLUSTER))
                .nodeId(nodeId))) {
      return new OperationSkipper(journal, node, "hotpair", Fragile::new, 4096).leaveOut(sequence);
    }
  }

  @Test
  void shouldResumeOnceEveryNodeSkipsTheOperation() {
    try (PairHarness pair = new PairHarness(directory, "multicast", 2, Fragile::new).startAll();
        HotpairClient client = pair.connect(this)) {
      client.awaitOpen(20_000);
      PairHarness.await("both are members", pair::isWhole);
      for (int i = 0; i < OPERATIONS; i++) {
        offer(client, 1);
      }
      offer(client, POISON);
      PairHarness.await(
          "both have stopped", client, () -> pair.failure(0) != null && pair.failure(1) != null);
      pair.stop(0);
      pair.stop(1);

      long sequence = poisonedAt.get();
      for (int nodeId = 0; nodeId < 2; nodeId++) {
        int id = nodeId;
        assertEquals("a poisonous value", leaveOut(pair, id, sequence).getMessage());
        SnapshotException again =
            assertThrows(SnapshotException.class, () -> leaveOut(pair, id, sequence));
        assertTrue(again.getMessage().contains("already"), again.getMessage());
        SnapshotException sound =
            assertThrows(SnapshotException.class, () -> leaveOut(pair, id, sequence + 1000));
        assertTrue(sound.getMessage().contains("the journal has records"), sound.getMessage());
      }

      pair.startAll();
      offer(client, 1);
      PairHarness.await("all is answered", client, () -> client.unanswered() == 0);
      assertEquals(OPERATIONS + 2, answers.size());
      assertEquals(0, answers.getLong(OPERATIONS), "the answer of what was left out is empty");
      assertEquals(OPERATIONS + 1, answers.getLong(OPERATIONS + 1), "it has changed nothing");
      PairHarness.await("both are members again", pair::isWhole);
    }
  }

  @Override
  public void onAnswer(
      long clientSequence, long sequence, int nodeId, DirectBuffer buffer, int offset, int length) {
    answers.addLong(length == 0 ? 0 : buffer.getLong(offset));
  }

  @Override
  public void onSessionLost(String reason) {
    throw new AssertionError(reason);
  }
}
