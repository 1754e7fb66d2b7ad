package io.hotpair.engine.internal.link;

import io.hotpair.engine.internal.session.ReplicatedState;
import java.util.Arrays;
import java.util.function.BiConsumer;

/** The streams of other components that this one takes operations from. */
public final class LinkFeeds {
  private final LinkIngress ingress;
  private final BiConsumer<String, String> stopped;
  private final int maxOperationLength;
  private LinkFeed[] feeds = {};

  /** Of a link that brings nothing more, the source and the reason are told. */
  public LinkFeeds(
      LinkIngress ingress, BiConsumer<String, String> stopped, int maxOperationLength) {
    this.ingress = ingress;
    this.stopped = stopped;
    this.maxOperationLength = maxOperationLength;
  }

  /** Before any thread runs. */
  public void add(String source, LinkStream stream) {
    LinkFeed[] more = Arrays.copyOf(feeds, feeds.length + 1);
    more[feeds.length] = new LinkFeed(source, stream, ingress, stopped, maxOperationLength);
    feeds = more;
  }

  /** Takes what has come. Sequencing thread. */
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

  /** Says how far the state is, to those that ask. Apply thread. */
  public void tellPositions(ReplicatedState state) {
    for (LinkFeed feed : feeds) {
      feed.position().tell(state);
    }
  }
}
