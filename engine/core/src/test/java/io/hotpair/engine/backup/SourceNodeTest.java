package io.hotpair.engine.backup;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.hotpair.engine.internal.snapshot.Pacer;
import io.hotpair.engine.internal.status.NodePosition;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

/** The wait for deleted segments, and the cancellation of a backup. */
class SourceNodeTest extends BackupFixture {
  private static Throttle throttle(boolean isCancelled) {
    return new Throttle("", 0, Pacer.none(), () -> isCancelled, progress -> {});
  }

  private Optional<NodePosition> position() {
    return node.currentAfter(Duration.ZERO).apply(node.directory);
  }

  @Test
  void shouldNotWaitIfNoSegmentIsMissing() throws IOException {
    node.runTo(10);
    SourceNode source = new SourceNode(node.settings, path -> position());

    assertFalse(source.regainsSegments(1, throttle(true)), "a wait would be cancelled");
  }

  @Test
  void shouldRegainNothingThatWasPrunedAfterThePositionWasRead() throws IOException {
    node.runTo(25);
    AtomicReference<Optional<NodePosition>> reported = new AtomicReference<>(position());
    node.snapshotAndPrune();
    SourceNode source = new SourceNode(node.settings, path -> reported.get());
    reported.set(position());

    assertFalse(source.regainsSegments(1, throttle(false)));
    assertThrows(
        Throttle.CancelledException.class, () -> source.regainsSegments(1, throttle(true)));
  }

  @Test
  void shouldCancelACopy() {
    assertThrows(
        Throttle.CancelledException.class, () -> throttle(true).onBytes(1 << 20, "journal", 0));
  }
}
