package io.hotpair.engine.lab.drill.proof;

import io.hotpair.engine.kernel.state.OutputStreams;
import io.hotpair.journal.record.OutputRecord;

/** Receives the outputs of a reference run. */
public interface OutputSink {
  /** Handles one output. The buffer contains an output log record at index 0. */
  void onOutput(OutputRecord output);

  default void end(OutputStreams streams) {}
}
