package io.hotpair.engine.lab.simulator.cluster;

import io.hotpair.engine.kernel.model.Lineage;
import io.hotpair.engine.kernel.node.links.LinkStream;
import io.hotpair.engine.kernel.outputs.OutputMerge;
import io.hotpair.engine.lab.simulator.base.Violation;
import io.hotpair.engine.lab.simulator.plan.InjectedBug;
import io.hotpair.engine.lab.simulator.service.SimService;
import io.hotpair.journal.record.OutputRecord;
import io.hotpair.journal.record.RecordLayout;
import io.hotpair.journal.record.RecordWriter;
import io.hotpair.journal.sbe.OutputEncoder;
import io.hotpair.journal.sbe.RecordKind;
import java.nio.ByteOrder;
import java.util.SplittableRandom;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * An upstream component whose output stream feeds the simulated cluster. Its outputs arrive late,
 * and at a different pace on each node. The transport of outputs is not simulated here, because
 * {@link OutputConsumer} covers it.
 */
public final class SimSource {
  /** The name of the link, as the service sees it. */
  static final String NAME = "other.stream";

  private static final int OUTPUTS = 150;
  private static final int LONG_LENGTH = 512;
  private static final int OUTPUTS_OF_AN_EPOCH = 40;
  private static final long MEAN_INTERVAL_NS = 400_000;

  private final SimRun sim;
  private final SplittableRandom random;
  private long said;
  private Break broken;
  private boolean hasStoppedLink;

  /** What must stop a link, with a part of the reason that the node must give. */
  public enum Break {
    NEW_CLUSTER("is a new cluster"),
    LONG_OUTPUT("maximum operation length"),
    EXPIRED_OUTPUT("has deleted");

    private final String reason;

    Break(String reason) {
      this.reason = reason;
    }
  }

  private long nextNs;

  SimSource(SimRun sim, long seed) {
    this.sim = sim;
    random = new SplittableRandom(seed);
  }

  /** Returns the total number of outputs that this component publishes in the run. */
  long last() {
    return sim.isOfferingMore() ? OUTPUTS : said;
  }

  private long said() {
    while (said < OUTPUTS && sim.nowNs() >= nextNs && sim.offerOne()) {
      said++;
      nextNs = sim.nowNs() + random.nextLong(2 * MEAN_INTERVAL_NS);
    }
    return said;
  }

  /** Offers one more output, which the link must not apply. */
  public void breakLink(Break how) {
    broken = how;
  }

  void onLinkStopped(String reason) {
    if (broken == null || !reason.contains(broken.reason)) {
      throw new Violation("links-know-history", "the link stops: " + reason);
    }
    hasStoppedLink = true;
  }

  public boolean hasStoppedLink() {
    return hasStoppedLink;
  }

  private static long epochOf(long number) {
    return number == 0 ? 0 : 1 + number / OUTPUTS_OF_AN_EPOCH;
  }

  /** Creates one node's subscription to the stream. */
  LinkStream newStream() {
    return new Stream();
  }

  private final class Stream implements LinkStream {
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[256 + LONG_LENGTH]);
    private final RecordWriter writer = new RecordWriter();
    private final OutputEncoder encoder = new OutputEncoder();
    private final OutputRecord output = new OutputRecord();
    private long number;
    private OutputMerge.Taker taker;

    @Override
    public void follow(long behind, long epoch, OutputMerge.Taker next) {
      if (epoch != epochOf(behind)) {
        throw new Violation(
            "links-know-history", "output " + behind + " was taken with epoch " + epoch);
      }
      number = behind;
      if (behind > 0 && sim.injector().injects(InjectedBug.LEAVE_AN_OUTPUT_OF_A_LINK_OUT)) {
        number++;
      }
      taker = next;
    }

    @Override
    public long clusterId() {
      return Lineage.clusterId(broken == Break.NEW_CLUSTER ? 1 : 0, 1);
    }

    @Override
    public boolean poll(long nowNs) {
      if (number >= said() + (broken == null ? 0 : 1) || random.nextInt(4) == 0) {
        return false;
      }
      boolean isBroken = number == said;
      if (isBroken && broken == Break.EXPIRED_OUTPUT && !taker.onGone(number + 1, number + 1)) {
        taker.onStopped("the source has deleted these outputs");
        return false;
      }
      number++;
      int length = OutputEncoder.BLOCK_LENGTH + SimService.OPERATION_LENGTH;
      length += isBroken && broken == Break.LONG_OUTPUT ? LONG_LENGTH : 0;
      writer.encode(buffer, 0, RecordKind.OUTPUT, -1, number, length);
      encoder.wrap(buffer, RecordLayout.PAYLOAD_OFFSET).madeBy(number).previous(0).mark(0);
      encoder.previousEpoch(epochOf(number - 1));
      int at = RecordLayout.PAYLOAD_OFFSET + OutputEncoder.BLOCK_LENGTH;
      for (int i = 0; i < SimService.OPERATION_LENGTH; i += Long.BYTES) {
        buffer.putLong(at + i, i == 0 ? 0 : number % SimService.KEYS, ByteOrder.LITTLE_ENDIAN);
      }
      writer.stamp(epochOf(number), number, 0).seal();
      taker.onOutput(output.wrap(buffer, 0, writer.length()));
      return true;
    }
  }
}
