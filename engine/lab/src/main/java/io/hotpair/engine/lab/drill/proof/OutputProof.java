package io.hotpair.engine.lab.drill.proof;

import io.hotpair.engine.kernel.state.OutputStreams;
import io.hotpair.journal.record.OutputRecord;
import java.util.List;
import org.agrona.collections.Long2ObjectHashMap;

/**
 * Compares each output of the reference run with the output that a subscriber received, and with
 * the nodes' output logs.
 */
public class OutputProof implements OutputSink {
  private final List<ReceivedOutputs> all;
  private final List<OutputLogCheck> logs;
  private final Long2ObjectHashMap<ReceivedOutputs> taken = new Long2ObjectHashMap<>();
  private final ReceivedOutputs.Checksum checksum = new ReceivedOutputs.Checksum();
  private long published;
  private long missed;
  private long different;
  private String first;

  /** Creates a checker for one reference run, from the subscribers' outputs and the nodes' logs. */
  public OutputProof(List<ReceivedOutputs> all, List<OutputLogCheck> logs) {
    this.all = all;
    this.logs = logs;
    all.forEach(stream -> taken.put(stream.streamId(), stream));
  }

  @Override
  public void onOutput(OutputRecord output) {
    published++;
    ReceivedOutputs stream = taken.get(output.stream());
    long found = stream == null ? ReceivedOutputs.NONE : stream.checksum(output.number());
    if (found == ReceivedOutputs.NONE && stream != null && stream.isDue(output.number())) {
      missed++;
      note(output.number(), stream.name());
    } else if (found != ReceivedOutputs.NONE && found != expected(output)) {
      different++;
      note(output.number(), stream.name());
    } else {
      compareLogs(output);
    }
  }

  /**
   * Checks an output against the nodes' output logs. The output counts as missed only if no node
   * has it, because a subscriber tries each node in turn.
   */
  private void compareLogs(OutputRecord output) {
    boolean isKept = logs.isEmpty();
    for (OutputLogCheck log : logs) {
      switch (log.find(output)) {
        case DIFFERENT -> {
          different++;
          note(output.number(), nameOf(output.stream()) + " in node " + log.node() + "'s log");
          return;
        }
        case SAME, GONE -> isKept = true;
        case MISSING -> {
          // This node may have stopped before the others.
        }
      }
    }
    if (!isKept) {
      missed++;
      note(output.number(), nameOf(output.stream()) + ", which no node's log has");
    }
  }

  private static String nameOf(long stream) {
    return stream < 0 ? "stream " + -stream : "owner " + stream;
  }

  private long expected(OutputRecord output) {
    return checksum.of(
        output.epoch(),
        output.madeBy(),
        output.timestampNs(),
        output.buffer(),
        output.offset(),
        output.length());
  }

  private void note(long number, String stream) {
    if (first == null) {
      first = number + " of " + stream;
    }
  }

  /** Checks that no subscriber received more outputs than the reference run published. */
  @Override
  public void end(OutputStreams streams) {
    for (ReceivedOutputs stream : all) {
      long last = streams.lastNumber(stream.streamId());
      if (stream.last() > last) {
        different += stream.last() - last;
        note(last + 1, stream.name());
      }
    }
  }

  public OutputEvidence evidence() {
    return new OutputEvidence(
        published,
        missed,
        all.stream().mapToLong(ReceivedOutputs::repeated).sum(),
        all.stream().mapToLong(ReceivedOutputs::outOfOrder).sum(),
        different,
        first);
  }
}
