package io.hotpair.benchmarks.system;

import java.util.Map;

/** A kind of system, with its settings: Hotpair, a peer, or the floor. */
public interface BenchSystem {
  /** Its name in results: lower case. */
  String name();

  /** How it is set up, for the report: value by setting, in order. */
  Map<String, String> settings();

  /** Starts its processes and waits until it serves; it is said why if it does not come up. */
  RunningSystem start(Scratch scratch);
}
