package io.hotpair.engine.kernel.node;

import io.hotpair.engine.kernel.state.LinkSession;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.service.Operation;
import io.hotpair.testing.EmptySnapshots;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.agrona.MutableDirectBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** A real node as the target of a link from a {@link ScriptedSource}. */
abstract class LinkFixture {
  static final Member OTHER = new Member(1, 3);
  private static final long STEP_NS = 10_000_000;

  final ScriptedSource source = new ScriptedSource();

  /** The numbers of the outputs that the service has applied. */
  final List<Long> applied = new ArrayList<>();

  LonePrimary target;
  boolean isSyncing = true;
  @TempDir private Path directory;

  private final class Numbers implements EmptySnapshots {
    @Override
    public int onOperation(Operation operation, MutableDirectBuffer answer) {
      applied.add(operation.buffer().getLong(operation.offset()));
      return 0;
    }
  }

  @BeforeEach
  void start() {
    applied.clear();
    target = new LonePrimary(directory, new Numbers());
    source.feed(target);
  }

  @AfterEach
  void stop() {
    target.close();
  }

  void restart() {
    stop();
    start();
  }

  void run(double seconds) {
    for (long ns = 0; ns < seconds * 1e9; ns += STEP_NS) {
      target.hear(ingress -> {});
      target.pass(STEP_NS);
      if (isSyncing) {
        target.fsync();
      }
    }
  }

  /** The target applies outputs 1 to 5 of epoch 2. The source then replaces 4 and 5. */
  void loseHistory() {
    source.publish(5, 2);
    run(1);
    source.loseAfter(3).publish(3, 3);
    run(2);
  }

  /** Makes the target a hot standby. */
  void becomeStandby() {
    target.adoptWith(OTHER);
    target.follow(OTHER);
    target.hearEpochStart();
  }

  /** Delivers the records in which the other primary has sequenced outputs. */
  void replicate(long from, long to, long epoch) {
    target.hearLinkOutputs(LinkSession.idOf(ScriptedSource.NAME), from, to, epoch);
  }

  static List<Long> numbers(long... numbers) {
    return LongStream.of(numbers).boxed().toList();
  }
}
