package io.hotpair.engine.internal.protocol.watchdog;

import io.hotpair.engine.internal.protocol.identity.Ballot;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import java.util.ArrayList;
import java.util.List;

/**
 * Every view that may follow another one; nothing else makes any. When which case applies, the
 * rules say: {@link FirstStart}, {@link Survivors}, {@link ColdStart}, {@link MoveRule}, {@link
 * AdmissionRule}, {@link ForceRule}.
 *
 * <pre>
 *   because                        epoch      primary            members
 *   FIRST_START                    a ballot's the first node     it alone
 *   MEMBER_DROPPED                 the same   the same           those that live
 *   PRIMARY_REPLACED               next       the most advanced  those that live
 *   MOVED                          next       another member     the same
 *   ADMITTED                       the same   the same           and the newcomer
 *   ADMISSION_REFUSED, ROLL_CALL   the same   the same           the same
 *   COLD_START                     later      who has all        it alone
 *   FORCED                         a ballot's the node           it alone
 * </pre>
 *
 * <p>The version is the next one each time. The first view counts from the register's {@link
 * Ballot}, and a forced one begins another. {@link RestartEpoch} chooses the epoch of a cold start.
 */
final class NextView {
  private NextView() {}

  static Verdict firstStart(long base, Member first) {
    View next = new View(base + 1, base + 1, first.nodeId(), List.of(first));
    return Verdict.grant(next, GrantReason.FIRST_START, first.nodeId());
  }

  static Verdict coldStart(View view, long epoch, Member primary) {
    View next = new View(view.version() + 1, epoch, primary.nodeId(), List.of(primary));
    return Verdict.grant(next, GrantReason.COLD_START, primary.nodeId());
  }

  static Verdict dropped(View view, List<Member> kept, int droppedId) {
    return Verdict.grant(view.nextWith(kept), GrantReason.MEMBER_DROPPED, droppedId);
  }

  static Verdict replaced(View view, List<Member> kept, int successorId) {
    View next = ofNextEpoch(view, successorId, kept);
    return Verdict.grant(next, GrantReason.PRIMARY_REPLACED, view.primaryId());
  }

  static Verdict moved(View view, int toId) {
    return Verdict.grant(ofNextEpoch(view, toId, view.members()), GrantReason.MOVED, toId);
  }

  static Verdict admitted(View view, Member newcomer) {
    List<Member> members = new ArrayList<>(view.members());
    members.add(newcomer);
    return Verdict.grant(view.nextWith(members), GrantReason.ADMITTED, newcomer.nodeId());
  }

  /** The primary's request needs an answer, and an answer is a higher version (P8 c). */
  static Verdict admissionRefused(View view, Member newcomer) {
    return same(view, GrantReason.ADMISSION_REFUSED, newcomer.nodeId());
  }

  static Verdict rollCall(View view) {
    return same(view, GrantReason.ROLL_CALL, view.primaryId());
  }

  private static Verdict same(View view, GrantReason why, int nodeId) {
    return Verdict.grant(view.nextWith(view.members()), why, nodeId);
  }

  /** Version and epoch count from a ballot of their own. */
  static View forced(long base, Member primary) {
    return new View(base + 1, base + 1, primary.nodeId(), List.of(primary), true);
  }

  private static View ofNextEpoch(View view, int primaryId, List<Member> members) {
    return new View(view.version() + 1, nextEpoch(view), primaryId, members);
  }

  static long nextEpoch(View view) {
    // Above the epochs that another register may have begun meanwhile.
    return Math.max(view.epoch(), Ballot.baseOf(view.version())) + 1;
  }
}
