package io.hotpair.engine.kernel.node.ring;

import io.hotpair.engine.kernel.state.LinkSession;
import io.hotpair.engine.kernel.state.StateSnapshot;
import org.agrona.collections.Long2ObjectHashMap;

/** The positions of all links at the end of the journal. Used on the sequencing thread. */
public final class LinkPositions {
  private final Long2ObjectHashMap<LinkPosition> bySession = new Long2ObjectHashMap<>();
  private final int ringSize;

  LinkPositions(int ringSize) {
    this.ringSize = ringSize;
  }

  /** Returns a link's position, which follows the journal from now on. */
  public LinkPosition of(long sessionId) {
    LinkPosition position = bySession.get(sessionId);
    if (position == null) {
      position = new LinkPosition(ringSize);
      bySession.put(sessionId, position);
    }
    return position;
  }

  public void onJournaled(RingSlot slot) {
    if (LinkSession.isLink(slot.sessionId())) {
      of(slot.sessionId()).onJournaled(slot);
    }
  }

  /** Takes a record back. Records must be passed from last to first. */
  public void onTruncated(RingSlot slot) {
    if (LinkSession.isLink(slot.sessionId())) {
      of(slot.sessionId()).onTruncated(slot);
    }
  }

  public void restore(StateSnapshot snapshot) {
    bySession.values().forEach(position -> position.restore(0, 0, 0));
    snapshot.forEachLink(
        (id, number, epoch, clusterId) -> of(id).restore(number, epoch, clusterId));
  }
}
