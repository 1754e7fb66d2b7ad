package io.hotpair.engine.kernel.model;

import io.hotpair.engine.protocol.View;

/** What this build does differently for the processes and files of wire version 5. */
public final class WireVersion5 {
  private static final int VERSION = 5;

  private WireVersion5() {}

  /**
   * Returns the cluster's wire version for a value that was read from disk. This build cannot
   * communicate in version 4, but must open what such a cluster has stored. Version 5 excludes no
   * process that version 4 accepts.
   */
  public static int ofStored(int version) {
    return version == 4 ? VERSION : version;
  }

  /** Returns whether a build with this newest wire version cannot store timelines. */
  public static boolean lacksTimelines(int newestWire) {
    return newestWire <= VERSION;
  }

  /** Returns the cluster's wire version once a timeline has started. */
  static int raisedForTimelines(int version) {
    return Math.max(version, VERSION + 1);
  }

  /**
   * A watchdog of version 5 sends no loss epoch, and reveals only a forced promotion in the current
   * epoch.
   */
  public static long lossEpoch(long sent, View view) {
    return Math.max(sent, view.isForced() ? view.epoch() : 0);
  }

  /** A node of version 5 reports no received bytes, which tell a busy link from a bad one. */
  public static boolean omitsReceivedBytes(long reported) {
    return reported < 0;
  }

  /**
   * A client of version 5 takes its name's generation for the sequence that a query must see. No
   * state ever reaches that number, and only a sequenced query is sure to be recent enough.
   */
  public static boolean needsSequencedQuery(long atLeast) {
    return !Generations.isSequence(atLeast);
  }
}
