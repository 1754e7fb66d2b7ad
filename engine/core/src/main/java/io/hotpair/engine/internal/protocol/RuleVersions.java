package io.hotpair.engine.internal.protocol;

/**
 * By which rules records are applied: Hotpair's own, and those of the service. A node can apply all
 * from 1 to a highest version; those in force are raised by a sequenced record.
 */
public record RuleVersions(int hotpair, int service) {
  /** What is in force until a record raises it. */
  public static final RuleVersions FIRST = new RuleVersions(1, 1);

  /** Whether a node that can apply these can apply others: neither of them is above. */
  public boolean covers(RuleVersions other) {
    return hotpair >= other.hotpair && service >= other.service;
  }

  /** What two nodes can both apply. */
  public RuleVersions common(RuleVersions other) {
    if (other.covers(this)) {
      return this;
    }
    return covers(other)
        ? other
        : new RuleVersions(Math.min(hotpair, other.hotpair), Math.min(service, other.service));
  }

  /** As operators say it: Hotpair's version, then the service's. */
  @Override
  public String toString() {
    return hotpair + "." + service;
  }
}
