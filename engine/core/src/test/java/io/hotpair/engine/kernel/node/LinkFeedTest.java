package io.hotpair.engine.kernel.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.kernel.model.Lineage;
import io.hotpair.engine.kernel.node.links.LinkStream;
import io.hotpair.engine.kernel.outputs.OutputMerge;
import io.hotpair.engine.kernel.outputs.OutputRecords;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.service.Operation;
import io.hotpair.testing.EmptySnapshots;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.agrona.MutableDirectBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LinkFeedTest {
  private static final Member OTHER = new Member(1, 3);

  @TempDir private Path directory;
  private final Numbers service = new Numbers();

  /** Records the number that each operation contains. */
  private static final class Numbers implements EmptySnapshots {
    private final List<Long> taken = new ArrayList<>();

    @Override
    public int onOperation(Operation operation, MutableDirectBuffer answer) {
      taken.add(operation.buffer().getLong(operation.offset()));
      return 0;
    }
  }

  /** Another component's stream, in which output n contains n. All outputs have epoch 2. */
  private static final class Stream implements LinkStream {
    private final List<String> followed = new ArrayList<>();
    private final long first;
    private long last;
    private long next;
    private long clusterId = Lineage.clusterId(5, 1);
    private OutputMerge.Taker taker;

    Stream(long first, long last) {
      this.first = first;
      this.last = last;
    }

    @Override
    public void follow(long number, long epoch, OutputMerge.Taker by) {
      followed.add(number + " of epoch " + epoch);
      next = number + 1;
      taker = by;
    }

    @Override
    public long clusterId() {
      return clusterId;
    }

    @Override
    public boolean poll(long nowNs) {
      if (next < first && taker.onGone(next, first - 1)) {
        next = first;
      }
      if (next < first || next > last) {
        return false;
      }
      taker.onOutput(OutputRecords.output(next++, 2, 2));
      return true;
    }
  }

  private static void turn(LonePrimary node) {
    for (int i = 0; i < 10; i++) {
      node.hear(ingress -> {});
      node.pass(LonePrimary.TURN_NS);
    }
  }

  @Test
  void shouldApplyEachOutputOnceAcrossARestart() {
    Stream stream = new Stream(1, 3);
    try (LonePrimary node = new LonePrimary(directory, service)) {
      node.node.linkTo("risk.orders", stream);
      turn(node);
    }
    assertEquals(List.of("0 of epoch 0"), stream.followed);
    assertEquals(List.of(1L, 2L, 3L), service.taken);

    Numbers again = new Numbers();
    Stream longer = new Stream(1, 5);
    try (LonePrimary restarted = new LonePrimary(directory, again)) {
      restarted.node.linkTo("risk.orders", longer);
      turn(restarted);
    }
    assertEquals(List.of("3 of epoch 2"), longer.followed);
    assertEquals(List.of(1L, 2L, 3L, 4L, 5L), again.taken);
  }

  @Test
  void shouldStartAtTheFirstRetainedOutput() {
    try (LonePrimary node = new LonePrimary(directory, service)) {
      node.node.linkTo("risk.orders", new Stream(6, 7));
      turn(node);
    }
    assertEquals(List.of(6L, 7L), service.taken);
  }

  @Test
  void shouldQueueUnsequencedOutputsOnAStandby() {
    Stream stream = new Stream(1, 3);
    try (LonePrimary node = new LonePrimary(directory, service)) {
      node.node.linkTo("risk.orders", stream);
      turn(node);
      node.adoptWith(OTHER);
      node.follow(OTHER);
      stream.last = 5;
      turn(node);
      assertEquals(6, stream.next, "it has heard them");
      assertEquals(List.of(1L, 2L, 3L), service.taken);
      node.leadAlone();
      turn(node);
    }
    assertEquals(List.of(1L, 2L, 3L, 4L, 5L), service.taken);
  }

  @Test
  void shouldContinueWithARestoredSourceButNotWithARecreatedOne() {
    assertEquals(List.of(), takenFrom(Lineage.clusterId(4, 1), 0));
    assertEquals(List.of(1L), takenFrom(Lineage.clusterId(5, 1), 1), "nothing was applied before");
    assertEquals(List.of(1L), takenFrom(Lineage.clusterId(6, 1), 3));
    assertEquals(List.of(1L, 2L), takenFrom(Lineage.clusterId(5, 2), 2));
  }

  private List<Long> takenFrom(long clusterId, long last) {
    Numbers numbers = new Numbers();
    Stream stream = new Stream(1, last);
    stream.clusterId = clusterId;
    try (LonePrimary node = new LonePrimary(directory, numbers)) {
      node.node.linkTo("risk.orders", stream);
      turn(node);
    }
    return numbers.taken;
  }
}
