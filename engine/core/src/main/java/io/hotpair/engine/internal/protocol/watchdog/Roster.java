package io.hotpair.engine.internal.protocol.watchdog;

import io.hotpair.engine.internal.protocol.identity.SpeakerIds;
import io.hotpair.engine.internal.protocol.identity.WireVersions;
import java.util.Set;

/**
 * Who belongs to the pair beside the register's nodes, by a watchdog's settings, and which of them
 * it is itself.
 *
 * @param number of this watchdog, from 0 in the order of the settings.
 * @param wire that this watchdog speaks.
 */
public record Roster(Set<Integer> observerIds, int watchdogs, int number, WireVersions wire) {
  /** Of the one watchdog of a pair without observers. */
  public static Roster alone(WireVersions wire) {
    return new Roster(Set.of(), 1, 0, wire);
  }

  /** This watchdog among the {@link SpeakerIds}. */
  public int speakerId() {
    return SpeakerIds.watchdog(number);
  }

  /** Why this watchdog may not decide for a pair with a version of the wire; null if it may. */
  public String objection(int pairVersion) {
    return wire.objection(SpeakerIds.name(speakerId()), pairVersion);
  }
}
