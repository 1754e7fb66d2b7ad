package io.hotpair.benchmarks.system;

import java.util.Map;

/** A configured system under test: Hotpair, a competing system, or a baseline. */
public interface BenchSystem {
  /** Returns the system's lowercase name for the results. */
  String name();

  /** Returns the system's settings for the report, in display order. */
  Map<String, String> settings();

  /**
   * Starts the system's processes, and waits until the system is serving. If it does not start, an
   * exception gives the reason.
   */
  RunningSystem start(Scratch scratch);
}
