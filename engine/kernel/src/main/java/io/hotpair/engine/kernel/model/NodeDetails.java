package io.hotpair.engine.kernel.model;

/**
 * What a registration request says about sites and abandoned history.
 *
 * @param firstSite the nodes of the first site in the node's own settings, with one bit per node
 *     id.
 * @param abandonedEnd the last record of the longest history that the node has set aside, or the
 *     start (R6).
 */
public record NodeDetails(long firstSite, long secondSite, Position abandonedEnd) {
  public static final NodeDetails NONE = new NodeDetails(0, 0, Position.START);

  public static NodeDetails of(Sites sites, Position abandonedEnd) {
    return sites.exist()
        ? new NodeDetails(sites.all().get(0).nodes(), sites.all().get(1).nodes(), abandonedEnd)
        : new NodeDetails(0, 0, abandonedEnd);
  }

  /**
   * Returns the nodes that are in another site here than in the given sites, with one bit per node
   * id. The sites' names and order do not matter, and neither do nodes that only one side knows.
   */
  public long misplacedNodes(Sites known) {
    if (!known.exist()) {
      return 0;
    }
    long first = known.all().get(0).nodes();
    long second = known.all().get(1).nodes();
    long inOrder = (firstSite & second) | (secondSite & first);
    long swapped = (firstSite & first) | (secondSite & second);
    return Long.bitCount(swapped) < Long.bitCount(inOrder) ? swapped : inOrder;
  }
}
