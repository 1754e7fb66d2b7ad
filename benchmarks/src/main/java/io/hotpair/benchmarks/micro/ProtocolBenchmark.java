package io.hotpair.benchmarks.micro;

import io.hotpair.engine.kernel.node.membership.Durability;
import io.hotpair.engine.kernel.node.membership.ProtocolSettings;
import io.hotpair.engine.kernel.node.membership.ReplicaProtocol;
import io.hotpair.engine.kernel.node.ring.ClientSequences;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import io.hotpair.journal.record.EpochTable;
import java.util.List;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/** Measures two steps on the primary: advancing the commit position on acks, and deduplication. */
@State(Scope.Thread)
public class ProtocolBenchmark extends NanosBenchmark {
  /** The number of members in the view. */
  @Param({"2", "3"})
  public int members;

  private final ClientSequences clientSequences = new ClientSequences();
  private final EpochTable epochs = new EpochTable();
  private ReplicaProtocol protocol;
  private long held;

  /** Creates a primary with an installed view. */
  @Setup
  public void setUp() {
    protocol = new ReplicaProtocol(0, epochs, ProtocolSettings.DEFAULT, Durability.MAPPED);
    protocol.onRegistered(1);
    protocol.installView(
        new View(
            1,
            1,
            0,
            members == 2
                ? List.of(new Member(0, 1), new Member(1, 1))
                : List.of(new Member(0, 1), new Member(1, 1), new Member(2, 1))));
    held = 1;
    epochs.onRecord(1, held);
    protocol.onJournaled();
  }

  /** Journals a record and processes an ack from every other member, which commits the record. */
  @Benchmark
  public long commitGating() {
    held++;
    epochs.onRecord(1, held);
    protocol.onJournaled();
    for (int id = 1; id < members; id++) {
      protocol.onAck(id, 1, 1, held, held - 1, held);
    }
    return protocol.committed();
  }

  /** Looks up a session's last client sequence number, as the primary does for each operation. */
  @Benchmark
  public long dedupe() {
    return clientSequences.last(held++ & 255);
  }
}
