package io.hotpair.benchmarks.micro;

import io.hotpair.benchmarks.system.Workload;
import io.hotpair.engine.flow.OperationSource;
import io.hotpair.engine.kv.KeyValueService;
import io.hotpair.engine.orderbook.OrderBookService;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.journal.Journal;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.agrona.concurrent.UnsafeBuffer;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;

/**
 * Measures one operation from claiming its slot, through journaling, commit and apply, to its
 * answer. It runs on one node or on a primary and a hot standby, with or without a real journal.
 */
@State(Scope.Thread)
public class PipelineBenchmark extends NanosBenchmark {
  /** The number of nodes in the view. */
  @Param({"1", "2"})
  public int nodes;

  /** The journal implementation. */
  @Param({"none", "chronicle"})
  public String journal;

  /** The operation length in bytes, or 0 for generated orders. */
  @Param({"0", "100"})
  public int size;

  private final List<TemporaryJournal> temporary = new ArrayList<>();
  private final UnsafeBuffer operation = new UnsafeBuffer(new byte[512]);
  private PipelinePair pair;
  private OperationSource workload;

  /**
   * Starts the nodes. This runs once per trial, so that its allocations are not attributed to
   * operations.
   */
  @Setup(Level.Trial)
  public void setUp() {
    List<Journal> journals = new ArrayList<>();
    for (int id = 0; id < nodes; id++) {
      if (journal.equals("none")) {
        journals.add(new NoJournal());
      } else {
        temporary.add(new TemporaryJournal(id));
        journals.add(temporary.get(id).journal());
      }
    }
    Supplier<ReplicatedService> services =
        size == Workload.ORDERS ? OrderBookService::new : KeyValueService::new;
    pair = new PipelinePair(journals, services);
    workload = Workload.of(size, 1);
  }

  @TearDown(Level.Trial)
  public void tearDown() {
    pair.close();
    temporary.forEach(TemporaryJournal::close);
    temporary.clear();
  }

  /** Offers one operation, and waits until all nodes have answered it. */
  @Benchmark
  public void claimToAnswer() {
    pair.roundTrip(operation, workload.next(operation, 0));
  }
}
