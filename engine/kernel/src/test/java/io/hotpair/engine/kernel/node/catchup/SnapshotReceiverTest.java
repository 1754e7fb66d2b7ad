package io.hotpair.engine.kernel.node.catchup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.model.AdoptedView;
import io.hotpair.engine.kernel.model.Capacities;
import io.hotpair.engine.kernel.model.PeerMessage;
import io.hotpair.engine.kernel.model.RuleVersions;
import io.hotpair.engine.kernel.node.Silent;
import io.hotpair.engine.kernel.node.ports.CatchUpOutput;
import io.hotpair.engine.kernel.node.ports.SnapshotChunk;
import io.hotpair.engine.kernel.node.ports.SnapshotTransfers;
import io.hotpair.engine.kernel.outputs.CopiedOutputs;
import io.hotpair.engine.kernel.outputs.OutputRecords;
import io.hotpair.engine.kernel.state.StateSnapshot;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import io.hotpair.journal.Journal;
import io.hotpair.journal.record.OutputRecord;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SnapshotReceiverTest {
  private static final long SECOND_NS = 1_000_000_000;
  private static final long EPOCH = 2;
  private static final Member SELF = new Member(0, 1);
  private static final View VIEW = new View(2, EPOCH, 1, List.of(new Member(1, 3)));

  @TempDir private Path directory;
  private final List<Object> sent = new ArrayList<>();
  private final AtomicBoolean isReopened = new AtomicBoolean();
  private final StateSnapshot snapshot =
      Silent.except(
          StateSnapshot.class,
          (method, arguments) -> method.equals("outputs") ? (Object) 100L : RuleVersions.FIRST);

  @Test
  void shouldLearnThePrimarysFirstOutputButStoreNothingWhileTheDiskIsFull() {
    try (Journal own = OutputRecords.openLog(directory.resolve("own"));
        Journal copies = OutputRecords.openLog(directory.resolve("copies"))) {
      CopiedOutputs copy = new CopiedOutputs(own, copies, snapshot, Capacities.PRODUCTION);
      copy.begin();
      SnapshotReceiver receiver = receiverWithoutSpace(copy);
      receiver.onChunk(EPOCH, new SnapshotChunk(1, 1, 1, 0, new UnsafeBuffer(new byte[1])));

      assertNull(receiver.poll(SECOND_NS));
      assertNull(receiver.poll(SECOND_NS + 1));
      assertEquals(List.of(new PeerMessage.OutputsRequest(SELF, 1, EPOCH, 1, 1)), sent);

      receiver.onReply(new PeerMessage.OutputsReply(1, SELF, EPOCH, 60));
      OutputRecord first = OutputRecords.output(60, 1, 1);
      receiver.onOutput(EPOCH, first.encode(), 0, first.recordLength());
      assertEquals(59, copy.position());
    }
  }

  @Test
  void shouldNotInstallASnapshotThatAnEarlierPrimaryHasSent() {
    SnapshotReceiver receiver = receiverWithoutSpace(null);
    receiver.onChunk(EPOCH - 1, new SnapshotChunk(1, 1, 1, 0, new UnsafeBuffer(new byte[1])));

    assertNull(receiver.poll(SECOND_NS));
    assertTrue(isReopened.get());
  }

  private SnapshotReceiver receiverWithoutSpace(CopiedOutputs copy) {
    return new SnapshotReceiver(
        Silent.except(
            SnapshotTransfers.class,
            (method, arguments) ->
                switch (method) {
                  case "received" -> snapshot;
                  case "copiedOutputs" -> copy;
                  case "isAcceptingChunks" -> true;
                  case "reopen" -> isReopened.getAndSet(true);
                  default -> null;
                }),
        Silent.except(
            AdoptedView.class, (method, arguments) -> method.equals("view") ? VIEW : SELF),
        Silent.except(CatchUpOutput.class, (method, arguments) -> sent.add(arguments[0])),
        Capacities.PRODUCTION);
  }
}
