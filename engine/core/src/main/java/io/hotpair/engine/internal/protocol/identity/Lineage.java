package io.hotpair.engine.internal.protocol.identity;

/**
 * The upper half of a cluster id. A restored cluster inherits it from the original, and epochs tell
 * the histories of one lineage apart (O6). A cluster that is re-created gets another lineage. Its
 * epochs count from 1 again, so only the lineage shows that its history is unrelated.
 */
public final class Lineage {
  private Lineage() {}

  /** Returns the lineage of a cluster. */
  public static int of(long clusterId) {
    return (int) (clusterId >>> Integer.SIZE);
  }

  /** Returns the id of one cluster in a lineage. */
  public static long clusterId(int lineage, int member) {
    return (long) lineage << Integer.SIZE | Integer.toUnsignedLong(member);
  }
}
