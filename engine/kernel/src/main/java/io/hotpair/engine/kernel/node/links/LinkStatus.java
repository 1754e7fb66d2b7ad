package io.hotpair.engine.kernel.node.links;

import io.hotpair.engine.kernel.node.ports.NodeEvents;

/** Whether a link is stopped on this node. Reports each change. Used on the sequencing thread. */
final class LinkStatus {
  private final String source;
  private final NodeEvents events;
  private LinkStop stop;

  LinkStatus(String source, NodeEvents events) {
    this.source = source;
    this.events = events;
  }

  void onStopped(LinkStop next) {
    boolean isNews = stop == null || stop.cause() != next.cause();
    stop = next;
    if (isNews) {
      events.onLinkStopped(source, next.reason());
    }
  }

  void onSkipped(long from, long to) {
    events.onLinkSkipped(source, from, to);
  }

  void clear() {
    if (stop != null) {
      stop = null;
      events.onLinkStopEnded(source);
    }
  }

  /** Returns why the link is stopped, or null if it is not. */
  LinkStop stop() {
    return stop;
  }

  /** Returns whether the link stays stopped until an operator moves it, or the node restarts. */
  boolean isStoppedForGood() {
    return stop != null && stop.cause() == LinkStop.Cause.SOURCE_DIVERGED;
  }
}
