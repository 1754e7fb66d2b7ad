package io.hotpair.engine.kernel.watchdog.views;

import io.hotpair.engine.kernel.model.Ballot;
import io.hotpair.engine.kernel.model.Invariants;
import io.hotpair.engine.kernel.model.Site;
import io.hotpair.engine.kernel.model.SiteState;
import io.hotpair.engine.kernel.watchdog.status.GrantReason;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import java.util.ArrayList;
import java.util.List;

/**
 * Builds every view that can follow another one. {@link FirstStart}, {@link FailoverRule}, {@link
 * LeaveRule}, {@link ColdStart}, {@link SwitchoverRule}, {@link AdmissionRule}, {@link
 * SiteSwitchRule}, {@link io.hotpair.engine.kernel.watchdog.StandbyRole} and {@link
 * io.hotpair.engine.kernel.watchdog.OperatorActions} decide which case applies.
 *
 * <pre>
 *   reason                         epoch         primary            members
 *   FIRST_START                    unused        the first node     the primary only
 *   MEMBER_DROPPED                 same          same               the survivors
 *   PRIMARY_REPLACED               next          the most advanced  the survivors
 *   MOVED                          next          another member     same
 *   ADMITTED                       same          same               same, and the new node
 *   ADMISSION_REFUSED, ROLL_CALL   same          same               same
 *   COLD_START                     later         the most advanced  the primary only
 *   TAKEN_OVER                     same          same               same
 *   FORCED                         the ballot's  the forced node    the primary only
 *   HISTORY_KEPT                   next          same               same
 *   LOSS_DECLARED                  next          same               same
 *   LOSS_CONFIRMED, SITE_STATE     same          same               same
 *   SITE_ACTIVATED                 same          same               those of the primary's site
 * </pre>
 *
 * <p>The version rises by one, except that FIRST_START, TAKEN_OVER and FORCED count from their
 * {@link Ballot}. {@link RestartEpoch} chooses the epoch of a first or cold start. A view also gets
 * a new epoch if it starts a timeline, or if a takeover has to overtake an abandoned epoch (R2).
 */
public final class NextView {
  private NextView() {}

  static Verdict.Grant firstStart(long base, long epoch, Member first) {
    View next = new View(base + 1, epoch, first.nodeId(), List.of(first));
    return new Verdict.Grant(next, GrantReason.FIRST_START, first.nodeId());
  }

  static Verdict.Grant coldStart(View view, long epoch, Member primary, Verdict.Loss loss) {
    assert epoch > view.epoch() : "a cold start begins an epoch";
    View next = new View(view.version() + 1, epoch, primary.nodeId(), List.of(primary));
    return new Verdict.Grant(next, GrantReason.COLD_START, primary.nodeId(), loss, null);
  }

  static Verdict.Grant dropped(View view, List<Member> kept, int droppedId) {
    assert view.members().containsAll(kept) : "a drop adds no member";
    return new Verdict.Grant(view.nextWith(kept), GrantReason.MEMBER_DROPPED, droppedId);
  }

  static Verdict.Grant replaced(View view, List<Member> kept, int successorId) {
    Invariants.check(view.members().containsAll(kept), "a failover adds no member");
    assert successorId != view.primaryId() : "the failed primary is not its own successor";
    View next = withNextEpoch(view, successorId, kept);
    return new Verdict.Grant(next, GrantReason.PRIMARY_REPLACED, view.primaryId());
  }

  static Verdict.Grant moved(View view, int toId) {
    assert toId != view.primaryId() : "a switchover changes the primary";
    return new Verdict.Grant(withNextEpoch(view, toId, view.members()), GrantReason.MOVED, toId);
  }

  static Verdict.Grant admitted(View view, Member newcomer) {
    List<Member> members = new ArrayList<>(view.members());
    members.add(newcomer);
    return new Verdict.Grant(view.nextWith(members), GrantReason.ADMITTED, newcomer.nodeId());
  }

  /**
   * Returns a view that refuses to add a node. Only the version changes, which makes the primary
   * stop repeating its request (P8c).
   */
  static Verdict.Grant admissionRefused(View view, Member newcomer) {
    return same(view, GrantReason.ADMISSION_REFUSED, newcomer.nodeId());
  }

  /** The caller starts a timeline with this view, which gives it its epoch. */
  public static Verdict.Grant historyKept(View view) {
    return same(view, GrantReason.HISTORY_KEPT, view.primaryId());
  }

  public static Verdict.Grant lossDeclared(View view) {
    View next = withNextEpoch(view, view.primaryId(), view.members());
    return new Verdict.Grant(next, GrantReason.LOSS_DECLARED, view.primaryId());
  }

  public static Verdict.Grant lossConfirmed(View view) {
    return same(view, GrantReason.LOSS_CONFIRMED, view.primaryId());
  }

  static Verdict.Grant rollCall(View view) {
    return same(view, GrantReason.ROLL_CALL, view.primaryId());
  }

  static Verdict.Grant withSiteState(View view, SiteState state) {
    return new Verdict.Grant(
        view.nextWith(view.members()),
        GrantReason.SITE_STATE,
        view.primaryId(),
        Verdict.Loss.NONE,
        state);
  }

  static Verdict.Grant siteActivated(View view, Site site, SiteState state) {
    assert site.has(view.primaryId()) : "the primary moves before its site's members are dropped";
    List<Member> kept =
        view.members().stream().filter(member -> site.has(member.nodeId())).toList();
    return new Verdict.Grant(
        view.nextWith(kept),
        GrantReason.SITE_ACTIVATED,
        view.primaryId(),
        Verdict.Loss.NONE,
        state);
  }

  private static Verdict.Grant same(View view, GrantReason why, int nodeId) {
    return new Verdict.Grant(view.nextWith(view.members()), why, nodeId);
  }

  /**
   * Returns the same view with a version from a new ballot, for a takeover (W5). If the cluster has
   * never had a view, returns the empty view unchanged.
   */
  public static View takenOver(long base, View view) {
    assert base >= view.version() : "a takeover outnumbers the view that it inherits";
    return view.version() == 0
        ? view
        : new View(base + 1, view.epoch(), view.primaryId(), view.members(), view.isForced());
  }

  public static View forced(long base, Member primary) {
    return new View(base + 1, base + 1, primary.nodeId(), List.of(primary), true);
  }

  /** Returns the same view in a new epoch. */
  public static View inNextEpoch(View view) {
    return new View(view.version(), nextEpoch(view), view.primaryId(), view.members());
  }

  private static View withNextEpoch(View view, int primaryId, List<Member> members) {
    return new View(view.version() + 1, nextEpoch(view), primaryId, members);
  }

  static long nextEpoch(View view) {
    // Above any epoch that the watchdog of a lower ballot may have issued in the meantime.
    return Math.max(view.epoch(), Ballot.baseOf(view.version())) + 1;
  }
}
