package io.hotpair.engine.operator.inspect;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.internal.snapshot.CatchUpFiles;
import io.hotpair.engine.internal.snapshot.Pacer;
import io.hotpair.engine.internal.snapshot.SnapshotFile;
import io.hotpair.engine.internal.snapshot.SnapshotStore;
import io.hotpair.engine.kernel.state.AnswerOutput;
import io.hotpair.engine.kernel.state.RecordPlayer;
import io.hotpair.engine.kernel.state.ReplicatedState;
import io.hotpair.engine.kernel.state.SnapshotHeader;
import io.hotpair.engine.orderbook.OrderBookService;
import io.hotpair.engine.orderbook.sbe.Side;
import io.hotpair.engine.replay.JournalMaker;
import io.hotpair.journal.directory.JournalReader;
import io.hotpair.journal.disk.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests directories whose parts are intact, but were copied at different times or from different
 * clusters.
 */
@Tag("slow")
class DirectoryConsistencyTest {
  @TempDir private Path temp;

  /** Writes a node's journal, outputs and snapshot: three records, then one for each order. */
  private Path node(String name, int orders, boolean hasFailover) {
    Path directory = temp.resolve(name);
    try (JournalMaker maker = JournalMaker.open(directory, 0)) {
      maker.epoch().rules(3, 2).session(7);
      for (int i = 1; i <= orders; i++) {
        if (hasFailover && i == 2) {
          maker.epoch();
        }
        Journals.order(maker, 7, i, 4, i, i % 2 == 0 ? Side.BUY : Side.SELL, 100, 1);
      }
    }
    OutputLogMaker.beside(directory);
    snapshot(directory);
    return directory;
  }

  private static void snapshot(Path directory) {
    ReplicatedState state = new ReplicatedState(new OrderBookService(), AnswerOutput.NONE, 8);
    JournalReader journal = JournalReader.open(directory);
    Records.forEach(journal, record -> new RecordPlayer(record).apply(state));
    long last = journal.lastSequence();
    SnapshotHeader header =
        new SnapshotHeader(
            journal.clusterName(),
            state.serviceName(),
            last,
            journal.epochs().lastEpoch(),
            JournalMaker.START_NS + last * JournalMaker.STEP_NS,
            state.digest(),
            journal.epochs());
    SnapshotStore store = new SnapshotStore(directory);
    store.prepare();
    store.write(header, state, Pacer.none());
  }

  private static void replace(String part, Path directory, Path from) throws IOException {
    DurableFiles.deleteTree(directory.resolve(part));
    Files.move(from.resolve(part), directory.resolve(part));
  }

  private static void assertInconsistent(String finding, Path directory) {
    ToolRun.failing(1, List.of("INCONSISTENT", finding), "verify", directory);
  }

  @Test
  void shouldRejectOutputsThatAreOlderThanTheSnapshot() throws IOException {
    Path copy = node("copy", 6, false);
    assertTrue(ToolRun.fine("verify", copy).contains("snapshots intact: 1"));

    replace("outputs", copy, node("earlier", 2, false));
    assertInconsistent("outputs in between are LOST", copy);

    DurableFiles.deleteTree(copy.resolve("outputs"));
    assertInconsistent("the output log ends at position 0", copy);
  }

  @Test
  void shouldAcceptOutputsThatAreStillBeingInstalled() throws IOException {
    Path joiner = node("joiner", 6, false);
    SnapshotFile snapshot =
        SnapshotFile.verify(new SnapshotStore(joiner).list().get(0).path(), Pacer.none());
    Files.move(joiner.resolve("outputs"), CatchUpFiles.copiesOf(snapshot));

    assertTrue(ToolRun.fine("verify", joiner).contains("snapshots intact: 1"));
  }

  @Test
  void shouldRejectAJournalThatIsOlderThanTheRest() throws IOException {
    Path copy = node("copy", 6, false);

    replace("segments", copy, node("earlier", 2, false));
    assertInconsistent("comes from record 6 of epoch 1, which is not in the journal", copy);

    DurableFiles.deleteTree(copy.resolve("outputs"));
    assertInconsistent("the journal ends with record 5, before the snapshot", copy);
  }

  @Test
  void shouldRejectPartsOfAnotherHistory() throws IOException {
    Path copy = node("copy", 6, false);
    Path other = node("other", 4, true);

    replace("snapshots", copy, other);
    assertInconsistent("is not of this journal's history", copy);

    replace("outputs", copy, other);
    assertInconsistent("of epoch 2, which is not in the journal", copy);
  }
}
