package io.hotpair.benchmarks.system;

import io.hotpair.engine.lab.harness.load.LoadTarget;
import java.util.Map;

/** Connects one build's clients. Its signature has only types that all builds' classes share. */
public interface Clients {
  /**
   * Connects a client, and waits until it can offer operations.
   *
   * @param settings the keys and values that differ from the defaults
   * @param recipients null, or the recipients of the headline workload, which adds a subscriber
   */
  LoadTarget connect(
      Map<String, String> settings, LoadTarget.AnswerSink sink, Recipients recipients);

  /** Like {@link #connect}, for many sessions on a polled driver that share one load. */
  LoadTarget connectPolled(Map<String, String> settings, int count, LoadTarget.AnswerSink sink);
}
