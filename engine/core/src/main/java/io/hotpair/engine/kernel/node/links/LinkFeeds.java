package io.hotpair.engine.kernel.node.links;

import io.hotpair.engine.kernel.state.ReplicatedState;
import java.util.Arrays;
import java.util.function.BiConsumer;

/** The links through which this component receives operations from other components. */
public final class LinkFeeds {
  private final LinkIngress ingress;
  private final BiConsumer<String, String> stopped;
  private final int maxOperationLength;
  private LinkFeed[] feeds = {};

  /**
   * Creates an empty set of links.
   *
   * @param stopped a callback that receives the source and the reason when a link stops.
   */
  public LinkFeeds(
      LinkIngress ingress, BiConsumer<String, String> stopped, int maxOperationLength) {
    this.ingress = ingress;
    this.stopped = stopped;
    this.maxOperationLength = maxOperationLength;
  }

  /** Adds a link. Call this before the node's threads start. */
  public void add(String source, LinkStream stream) {
    LinkFeed[] more = Arrays.copyOf(feeds, feeds.length + 1);
    more[feeds.length] = new LinkFeed(source, stream, ingress, stopped, maxOperationLength);
    feeds = more;
  }

  /**
   * Polls all links, or pauses them if {@code isTaking} is false. Call this on the sequencing
   * thread.
   */
  public int poll(boolean isTaking, long nowNs) {
    int work = 0;
    for (LinkFeed feed : feeds) {
      if (isTaking) {
        work += feed.poll(nowNs);
      } else {
        feed.pause();
      }
    }
    return work;
  }

  /**
   * Passes each link its position in the replicated state, if the link has requested the position.
   * Call this on the apply thread.
   */
  public void reportPositions(ReplicatedState state) {
    for (LinkFeed feed : feeds) {
      feed.position().report(state);
    }
  }
}
