package io.hotpair.engine.backup;

import io.hotpair.engine.internal.protocol.identity.Ballot;
import io.hotpair.journal.BackupManifest;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Collection;
import java.util.Locale;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Ties together the directories of one restore, which may be filled on different hosts.
 *
 * @param nonce random, so that each restore creates a different cluster.
 * @param ballot the upper half of the new register's id.
 * @param points a hash of the restore points, so that no host restores a different one.
 */
record RestoreId(long nonce, int ballot, int points) {
  private static final Pattern FORMAT =
      Pattern.compile("([0-9a-f]{16})-([0-7][0-9a-f]{7})-([0-9a-f]{8})");

  /**
   * The original cluster may have drawn more ballots after the backup. A subscriber learns the
   * exact output at which the histories differ only if the new epochs are above its own (O6).
   */
  private static final int SKIPPED_BALLOTS = 8;

  static RestoreId create(Collection<RestorePoint> points) {
    long registerId = 0;
    for (RestorePoint point : points) {
      BackupManifest manifest = point.manifest();
      long followed = Math.max(registerId, manifest.source().registerId());
      registerId = Ballot.above(followed, manifest.epochs().lastEpoch(), 0);
    }
    for (int i = 0; i < SKIPPED_BALLOTS; i++) {
      registerId = Ballot.above(registerId, 0, 0);
    }
    return new RestoreId(
        new SecureRandom().nextLong(), (int) (registerId >>> Integer.SIZE), hash(points));
  }

  static RestoreId parse(String text) {
    Matcher parts = FORMAT.matcher(text);
    if (!parts.matches()) {
      throw BackupException.refusal(
          "'%s' is not a restore id. Use the one that the restore on the first host printed.",
          text);
    }
    return new RestoreId(
        Long.parseUnsignedLong(parts.group(1), 16),
        Integer.parseInt(parts.group(2), 16),
        Integer.parseUnsignedInt(parts.group(3), 16));
  }

  boolean isFor(Collection<RestorePoint> others) {
    return points == hash(others);
  }

  private static int hash(Collection<RestorePoint> points) {
    return points.stream()
        .map(it -> it.manifest().source().clusterId() + ":" + it.epoch() + ":" + it.sequence())
        .toList()
        .hashCode();
  }

  /** Returns the id of the new cluster with this name; never 0. */
  long clusterId(String clusterName) {
    byte[] seed = (this + clusterName).getBytes(StandardCharsets.UTF_8);
    return UUID.nameUUIDFromBytes(seed).getMostSignificantBits(); // its version bits are not 0
  }

  /**
   * Returns the new register's id. Its random part is 0: the cold start then takes its epoch from
   * the clock alone, so a later restore of the same backup gets higher epochs than an earlier one.
   */
  long registerId() {
    return (long) ballot << Integer.SIZE;
  }

  @Override
  public String toString() {
    return String.format(Locale.ROOT, "%016x-%08x-%08x", nonce, ballot, points);
  }
}
