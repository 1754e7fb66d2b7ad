package io.hotpair.engine.internal.node;

import io.hotpair.engine.internal.protocol.NodeIds;
import io.hotpair.engine.internal.protocol.RuleVersions;
import io.hotpair.engine.internal.protocol.identity.Ballot;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import java.util.Arrays;
import java.util.Collection;
import java.util.function.Predicate;

/** When each node was last heard, in which incarnation, and what its last heartbeat said. */
public final class PeerTable {
  private final long[] incarnations = new long[NodeIds.MAX];
  private final long[] named = new long[NodeIds.MAX];
  private final long[] heardAtNs = new long[NodeIds.MAX];
  private final long[] beats = new long[NodeIds.MAX];
  private final long[] versions = new long[NodeIds.MAX];
  private final RuleVersions[] rules = new RuleVersions[NodeIds.MAX];
  private Predicate<Member> isLetIn = process -> false;
  private volatile long nodes = -1;
  private volatile GivenUp givenUp = new GivenUp(RuleVersions.FIRST, 0);

  /** Nodes that certain rules need not wait for, one bit for each id. */
  private record GivenUp(RuleVersions rules, long nodes) {}

  public PeerTable() {
    Arrays.fill(rules, RuleVersions.FIRST);
  }

  /**
   * Which nodes the pair has, whether they are there or not. Until that is said there may be any.
   * Any thread.
   */
  public void expect(Collection<Integer> ids) {
    long all = 0;
    for (int id : ids) {
      all |= 1L << id;
    }
    nodes = all;
  }

  /**
   * An operator says that nodes, one bit for each id, are gone for good: these rules need not wait
   * for them, others do. Any thread.
   */
  public void giveUp(RuleVersions forRules, long gone) {
    givenUp = new GivenUp(forRules, gone);
  }

  /** The nodes that an operator has given up, one bit for each id. */
  public long givenUp(RuleVersions forRules) {
    GivenUp known = givenUp;
    return known.rules().equals(forRules) ? known.nodes() : 0;
  }

  /** Whether the pair has a node, though it may be away. */
  boolean isExpected(int nodeId) {
    return (nodes >>> nodeId & 1) != 0;
  }

  /**
   * A view was adopted. Of a member only the process counts that the view names, also where a later
   * one was heard: that may have ended before the watchdog knew of it, and commits rest on this
   * one.
   */
  void onView(View view) {
    Arrays.fill(named, 0);
    for (Member member : view.members()) {
      named[member.nodeId()] = member.incarnation();
    }
  }

  /** How it is known whom the followed register has let in. */
  void letIn(Predicate<Member> processes) {
    isLetIn = processes;
  }

  /**
   * A node was heard. Returns false if it is ignored: an incarnation that is not the member's, or,
   * of a node that is none, an older one than heard before.
   */
  public boolean onHeard(int nodeId, long incarnation, long nowNs) {
    boolean isMember = named[nodeId] != 0;
    if (isMember ? incarnation != named[nodeId] : isOlder(nodeId, incarnation)) {
      return false;
    }
    if (incarnation != incarnations[nodeId]) {
      incarnations[nodeId] = incarnation;
      beats[nodeId] = 0;
      versions[nodeId] = 0;
      rules[nodeId] = RuleVersions.FIRST;
    }
    heardAtNs[nodeId] = nowNs;
    return true;
  }

  /**
   * A register that was given up may have counted from a higher ballot than the followed one: a
   * process of that one does not keep out whom this one has let in.
   */
  private boolean isOlder(int nodeId, long incarnation) {
    long heard = incarnations[nodeId];
    return incarnation < heard
        && (Ballot.baseOf(incarnation) == Ballot.baseOf(heard)
            || isLetIn.test(new Member(nodeId, heard))
            || !isLetIn.test(new Member(nodeId, incarnation)));
  }

  /**
   * What was heard was a heartbeat, with the version of the view that the node has adopted. One of
   * another incarnation than heard last is ignored, and so is an earlier beat.
   */
  public void onBeat(int nodeId, long incarnation, long beat, long version) {
    if (incarnation == incarnations[nodeId]) {
      beats[nodeId] = Math.max(beats[nodeId], beat);
      versions[nodeId] = Math.max(versions[nodeId], version);
    }
  }

  /**
   * A heartbeat says the highest versions of rules that a node can apply. One of another
   * incarnation than heard last is ignored.
   */
  public void onRules(int nodeId, long incarnation, int hotpair, int service) {
    RuleVersions known = rules[nodeId];
    if (incarnation == incarnations[nodeId]
        && (known.hotpair() != hotpair || known.service() != service)) {
      rules[nodeId] = new RuleVersions(hotpair, service);
    }
  }

  /**
   * The highest rules that a node can apply; the first ones if that incarnation has not said it.
   */
  public RuleVersions rules(int nodeId, long incarnation) {
    return incarnation == incarnations[nodeId] ? rules[nodeId] : RuleVersions.FIRST;
  }

  /** Version of the view that a node's latest incarnation was heard to have adopted; 0 for none. */
  public long version(int nodeId) {
    return versions[nodeId];
  }

  /** The last heartbeat that was heard of a node's latest incarnation; 0 for none. */
  public long beat(int nodeId) {
    return beats[nodeId];
  }

  /** The latest incarnation heard of a node; 0 if it was never heard. */
  public long incarnation(int nodeId) {
    return incarnations[nodeId];
  }

  /** For how long a node was not heard; {@link Long#MAX_VALUE} if it never was. */
  public long silentNs(int nodeId, long nowNs) {
    return incarnations[nodeId] == 0 ? Long.MAX_VALUE : Math.max(0, nowNs - heardAtNs[nodeId]);
  }
}
