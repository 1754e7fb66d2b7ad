package io.hotpair.benchmarks.remote;

import io.hotpair.engine.lab.harness.PairObserver;
import io.hotpair.engine.lab.harness.Testbed;

/** What a host runs. */
enum Role {
  NODE_0("node 0"),
  NODE_1("node 1"),
  THIRD("watchdog"),
  CLIENT("client");

  private final String title;

  Role(String title) {
    this.title = title;
  }

  /** Returns the role of the host that runs the named process. */
  static Role of(String process) {
    return switch (PairObserver.nodeOf(process)) {
      case 0 -> NODE_0;
      case 1 -> NODE_1;
      default -> process.equals(Testbed.CLIENT) ? CLIENT : THIRD;
    };
  }

  String title() {
    return title;
  }
}
