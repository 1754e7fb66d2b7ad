package io.hotpair.engine.kernel.model;

import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import java.util.List;

/**
 * A view as each node stores it, together with the related content of the register. A standby
 * watchdog uses it to take over without access to the register's disk (W4).
 *
 * @param registerId the register that issued the view, or 0 if there is none
 * @param former the former members that may be needed in addition to the view's members
 * @param registrations the registrations of the members, former members and other registered
 *     processes
 * @param forcedNodeId the node that an operator last force-promoted without naming a view version,
 *     or -1
 * @param wireVersion the cluster's wire version, or 0 if unknown
 * @param timeline the timeline of the view
 * @param loss the latest event that may have lost committed records (R3)
 * @param siteState how far a site switch has come (X1)
 */
public record StoredView(
    long registerId,
    View view,
    List<Member> former,
    List<ProcessRegistration> registrations,
    int forcedNodeId,
    int wireVersion,
    Timeline timeline,
    LastLoss loss,
    SiteState siteState) {
  /** The value for a directory that has never received a view. */
  public static final StoredView NONE =
      new StoredView(
          0,
          View.NONE,
          List.of(),
          List.of(),
          -1,
          0,
          Timeline.ROOT,
          LastLoss.NONE,
          SiteState.STEADY);

  /** Returns a copy with the given view. */
  public StoredView with(View other) {
    return new StoredView(
        registerId,
        other,
        former,
        registrations,
        forcedNodeId,
        wireVersion,
        timeline,
        loss,
        siteState);
  }

  public StoredView with(List<ProcessRegistration> others) {
    return new StoredView(
        registerId,
        view,
        former,
        List.copyOf(others),
        forcedNodeId,
        wireVersion,
        timeline,
        loss,
        siteState);
  }

  /**
   * Returns whether a process is a member of the view, or a former member that a cold start waits
   * for.
   */
  public boolean needs(Member process) {
    return view.names(process.nodeId(), process.incarnation()) || former.contains(process);
  }

  /** Returns whether an earlier process of the same node is a member or a former member. */
  public boolean needsPredecessorOf(Member process) {
    long needed = view.incarnationOf(process.nodeId());
    for (int i = 0; i < former.size() && needed == 0; i++) {
      needed = former.get(i).nodeId() == process.nodeId() ? former.get(i).incarnation() : 0;
    }
    return needed != 0 && needed < process.incarnation();
  }

  /** Returns a process's storage identity, or null if it is unknown. */
  public StorageIdentity storage(Member member) {
    return ProcessRegistration.storageOf(member, registrations);
  }

  /** Returns whether this view is newer than the other: by timeline first, then by version (R2). */
  public boolean isAfter(StoredView other) {
    return timeline.is(other.timeline)
        ? view.version() > other.view.version()
        : timeline.descendsFrom(other.timeline);
  }
}
