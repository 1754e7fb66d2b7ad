package io.hotpair.engine.lab.drill.proof;

import io.hotpair.engine.kernel.state.OutputStreams;
import org.agrona.DirectBuffer;

/** Receives the outputs of a reference run. */
public interface OutputSink {
  /** Handles one output. The buffer contains an output log record at index 0. */
  void onOutput(DirectBuffer record, int length);

  default void end(OutputStreams streams) {}
}
