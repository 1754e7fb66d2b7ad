package io.hotpair.engine.kernel.node.pipeline;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.kernel.node.Silent;
import io.hotpair.engine.kernel.node.membership.Durability;
import io.hotpair.engine.kernel.node.membership.ProtocolSettings;
import io.hotpair.engine.kernel.node.membership.ReplicaProtocol;
import io.hotpair.engine.kernel.node.ports.PeerOutput;
import io.hotpair.engine.kernel.node.ports.StageObserver;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import io.hotpair.journal.record.RecordWriter;
import io.hotpair.journal.sbe.RecordKind;
import io.hotpair.journal.writer.ChronicleJournal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Node 1 is a standby of node 0, with a real protocol and journal. */
class AckSenderTest {
  private static final long HOLD_NS = 100;
  private static final Member PRIMARY = new Member(0, 1);
  private static final Member SELF = new Member(1, 1);
  private static final Member THIRD = new Member(2, 1);

  @TempDir private Path directory;
  private final List<Long> acked = new ArrayList<>();
  private final UnsafeBuffer record = new UnsafeBuffer(new byte[256]);
  private final RecordWriter writer = new RecordWriter();
  private boolean isBackPressured;
  private long awaited;
  private ChronicleJournal journal;
  private ReplicaProtocol protocol;
  private AckSender acks;

  @BeforeEach
  void open() {
    journal =
        ChronicleJournal.open(
            new ChronicleJournal.Context().directory(directory).clusterName("c").nodeId(1));
    protocol =
        new ReplicaProtocol(1, journal.epochs(), ProtocolSettings.DEFAULT, Durability.MAPPED);
    protocol.onRegistered(1);
    PeerOutput output = Silent.except(PeerOutput.class, (message, parts) -> take((long) parts[1]));
    acks = new AckSender(protocol, output, StageObserver.NONE, () -> awaited, HOLD_NS);
  }

  @AfterEach
  void close() {
    journal.close();
  }

  @Test
  void shouldCoverSeveralRecordsWithOneAck() {
    installView(1, PRIMARY, SELF);
    append(1);
    acks.onDuty(0);
    assertEquals(List.of(1L), acked, "the first of an epoch makes this node known");
    append(2);
    acks.onDuty(1_000);
    append(3);
    acks.onDuty(1_000 + HOLD_NS - 1);
    assertEquals(List.of(1L), acked);
    acks.onDuty(1_000 + HOLD_NS);
    assertEquals(List.of(1L, 3L), acked);
    acks.onDuty(9_000);
    assertEquals(List.of(1L, 3L), acked, "nothing is new");
    append(4);
    acks.onDuty(9_500);
    assertEquals(List.of(1L, 3L), acked, "a moment begins with its first record");
  }

  @Test
  void shouldLetAHeartbeatReplaceADelayedAck() {
    installView(1, PRIMARY, SELF);
    append(1);
    acks.onDuty(0);
    append(2);
    acks.onDuty(1_000);
    acks.onHeartbeat();
    acks.onDuty(9_000);
    assertEquals(List.of(1L), acked);
    append(3);
    acks.onDuty(9_000);
    acks.onDuty(9_000 + HOLD_NS);
    assertEquals(List.of(1L, 3L), acked, "no heartbeat has covered it");
  }

  @Test
  void shouldRepeatARefusedAckThatIsAwaitedDespiteAHeartbeat() {
    installView(1, PRIMARY, SELF, THIRD);
    append(1);
    acks.onDuty(0);
    append(2);
    isBackPressured = true;
    acks.onDuty(1);
    isBackPressured = false;
    acks.onHeartbeat();
    acks.onDuty(2);
    assertEquals(List.of(1L, 2L), acked);
  }

  @Test
  void shouldNotDelayAnAckThatAThirdNodeWaitsFor() {
    installView(1, PRIMARY, SELF, THIRD);
    for (int i = 1; i <= 3; i++) {
      append(i);
      acks.onDuty(i);
    }
    assertEquals(List.of(1L, 2L, 3L), acked);
  }

  @Test
  void shouldNotDelayAnAckThatAnInProcessClientWaitsFor() {
    installView(1, PRIMARY, SELF);
    append(1);
    acks.onDuty(0);
    append(2);
    awaited = 2;
    acks.onDuty(1);
    append(3);
    acks.onDuty(2);
    assertEquals(List.of(1L, 2L), acked, "nobody waits for the third");
  }

  @Test
  void shouldTryAgainWhenThereIsNoRoom() {
    installView(1, PRIMARY, SELF);
    append(1);
    isBackPressured = true;
    acks.onDuty(0);
    isBackPressured = false;
    acks.onDuty(1);
    assertEquals(List.of(1L), acked);
  }

  private void installView(long epoch, Member... members) {
    protocol.installView(new View(epoch, epoch, PRIMARY.nodeId(), List.of(members)));
  }

  private boolean take(long held) {
    if (isBackPressured) {
      return false;
    }
    acked.add(held);
    return true;
  }

  private void append(long sequence) {
    int length = writer.encode(record, 0, RecordKind.OPERATION, 1, sequence, 10);
    writer.stamp(1, sequence, 1).seal();
    journal.append(record, 0, length);
  }
}
