package io.hotpair.benchmarks.meter;

/** What the meter reports for each order. The path leads from the client's offer to its answer. */
public enum Figure {
  PATH_NS("path ns", "pathNs"),
  PRIMARY_NS("primary ns", "primaryNs"),
  STANDBY_NS("standby ns", "standbyNs"),
  CLIENT_NS("client ns", "clientNs"),
  SYSTEM_CALLS("system calls", "systemCalls"),
  CLOCK_READS("clock reads", "clockReads"),
  CHECKSUMS("checksums", "checksums"),
  COPIES("copies", "copies");

  private final String label;
  private final String counter;

  Figure(String label, String counter) {
    this.label = label;
    this.counter = counter;
  }

  public String label() {
    return label;
  }

  /** Returns the name of the JMH counter. */
  public String counter() {
    return counter;
  }
}
