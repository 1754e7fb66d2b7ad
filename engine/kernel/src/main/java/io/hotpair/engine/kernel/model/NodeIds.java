package io.hotpair.engine.kernel.model;

/** The range of node ids. */
public final class NodeIds {
  /** The exclusive upper bound of node ids. */
  public static final int MAX = 32;

  private NodeIds() {}

  /** Returns whether an externally supplied number is a valid node id. */
  public static boolean isValid(int nodeId) {
    return nodeId >= 0 && nodeId < MAX;
  }
}
