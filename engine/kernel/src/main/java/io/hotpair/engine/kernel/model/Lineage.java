package io.hotpair.engine.kernel.model;

/**
 * Reads and sets a cluster's lineage, which is the upper half of the cluster id. A cluster that is
 * restored from a backup keeps the original cluster's lineage. Within one lineage, different
 * histories have different epochs (O6). A cluster that is created from scratch gets a new lineage.
 * Its epochs count from 1 again, so only the lineage shows that its history is unrelated.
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
