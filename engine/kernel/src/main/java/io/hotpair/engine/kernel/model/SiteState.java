package io.hotpair.engine.kernel.model;

import io.hotpair.engine.protocol.View;

/**
 * How far a site switch has come (X1). It is stored with the view, and changes only with the view's
 * version.
 *
 * @param originId the node that was primary when the switch began, or -1 outside a switch. Unlike a
 *     site's name or index, it keeps its meaning if the settings are edited.
 * @param roundTripNs the round trip between the sites, by which timeouts are longer during a
 *     switch, or 0.
 */
public record SiteState(Phase phase, int originId, long roundTripNs) {
  public static final SiteState STEADY = new SiteState(Phase.STEADY, View.NO_PRIMARY, 0);
  public static final SiteState HANDING_OVER =
      new SiteState(Phase.HANDING_OVER, View.NO_PRIMARY, 0);

  /** The ordinals are stored and sent. */
  public enum Phase {
    /** All members and the active watchdog are in one site. */
    STEADY,
    /** The other site's nodes join, and then replace the active site's. */
    SWITCHING,
    /** The switch is being undone. */
    REVERSING,
    /**
     * The active watchdog is in the inactive site, and asks one of the active site to take over.
     */
    HANDING_OVER
  }

  /**
   * Decodes stored or received values.
   *
   * @throws IllegalArgumentException if there is no such phase.
   */
  public static SiteState of(int phaseOrdinal, int originId, long roundTripNs) {
    if (phaseOrdinal < 0 || phaseOrdinal >= Phase.values().length) {
      throw new IllegalArgumentException("a site switch has no phase " + phaseOrdinal);
    }
    Phase phase = Phase.values()[phaseOrdinal];
    return switch (phase) {
      case STEADY -> STEADY;
      case HANDING_OVER -> HANDING_OVER;
      case SWITCHING, REVERSING -> new SiteState(phase, originId, roundTripNs);
    };
  }

  /** Returns whether the members may be in both sites. */
  public boolean isUnderWay() {
    return phase == Phase.SWITCHING || phase == Phase.REVERSING;
  }

  public SiteState in(Phase next) {
    return new SiteState(next, originId, roundTripNs);
  }
}
