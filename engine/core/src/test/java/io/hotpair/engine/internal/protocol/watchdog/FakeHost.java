package io.hotpair.engine.internal.protocol.watchdog;

/** A machine that hosts processes and directories. */
final class FakeHost {
  final String name;
  private int boots = 1;

  FakeHost(String name) {
    this.name = name;
  }

  /** Simulates a power failure and a reboot. */
  void boot() {
    boots++;
  }

  String bootId() {
    return name + "-boot-" + boots;
  }
}
