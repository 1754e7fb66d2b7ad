package io.hotpair.engine.drill.proof;

import io.hotpair.engine.internal.session.OutputStreams;
import java.util.List;
import org.agrona.DirectBuffer;

/** Told what a reference run says unasked. */
public interface OutputSink {
  /** The run says something; the record is that of an output log, at index 0. */
  void onOutput(DirectBuffer record, int length);

  /** The run has ended. */
  default void end(OutputStreams streams) {}

  /** Tells several. */
  static OutputSink all(List<OutputSink> sinks) {
    return new OutputSink() {
      @Override
      public void onOutput(DirectBuffer record, int length) {
        sinks.forEach(sink -> sink.onOutput(record, length));
      }

      @Override
      public void end(OutputStreams streams) {
        sinks.forEach(sink -> sink.end(streams));
      }
    };
  }
}
