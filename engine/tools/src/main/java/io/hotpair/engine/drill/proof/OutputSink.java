package io.hotpair.engine.drill.proof;

import io.hotpair.engine.internal.session.OutputStreams;
import org.agrona.DirectBuffer;

/** Told what a reference run says unasked. */
public interface OutputSink {
  /** The run says something; the record is that of an output log, at index 0. */
  void onOutput(DirectBuffer record, int length);

  default void end(OutputStreams streams) {}
}
