package io.hotpair.engine.kernel.watchdog;

/** A machine that hosts processes and directories. */
public final class FakeHost {
  final String name;
  private int boots = 1;

  public FakeHost(String name) {
    this.name = name;
  }

  /** Simulates a power failure and a reboot. */
  public void boot() {
    boots++;
  }

  String bootId() {
    return name + "-boot-" + boots;
  }
}
