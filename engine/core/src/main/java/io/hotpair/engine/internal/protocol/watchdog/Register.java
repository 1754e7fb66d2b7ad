package io.hotpair.engine.internal.protocol.watchdog;

import io.hotpair.engine.internal.protocol.identity.KeptView;
import io.hotpair.engine.internal.protocol.identity.LastSeen;
import io.hotpair.engine.internal.protocol.identity.Ledger;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import java.util.List;
import java.util.SortedSet;

/**
 * The watchdog's durable record of the current view: the one source of truth about who may carry on
 * (P1). It belongs to one cluster of named nodes.
 */
public interface Register {
  /** The cluster that it was created for. */
  String cluster();

  /** The nodes that it was created for. */
  SortedSet<Integer> nodeIds();

  /** The current view. */
  View read();

  /**
   * Nodes of earlier views that may still be needed: as long as nobody was heard to have taken up
   * the current view, they may hold what its members have lost. The current view names none of
   * them; once it was taken up there are none.
   */
  List<Member> former();

  /**
   * Replaces the view if nobody else has. When this returns true the new view is durable: it
   * survives the loss of the process and of the host's power. The former members are kept with it.
   * Returns false, and changes nothing, if the register has another version.
   *
   * @throws IllegalArgumentException if the next version is not above the expected one.
   * @throws RegisterException if it is not known whether the view was kept: the watchdog must stop
   *     and read the register afresh.
   */
  boolean compareAndSet(long expectedVersion, View next, List<Member> former);

  /**
   * The current view was taken up: {@link #former} is empty from now on. It need not be durable at
   * once, because to wait for a node that is not needed any more is safe.
   */
  void forgetFormer();

  /**
   * Which pair this is: made at random with the register, and carried by every frame of the pair.
   * Never 0 for a register that is kept.
   */
  default long clusterId() {
    return 0;
  }

  /**
   * Which register this is: a node takes views only from the one that it follows, and follows a
   * greater id than the one that it knows, never a smaller one. It is greater after each {@link
   * #takeOver}, and 0 if nothing is in the register yet.
   */
  long id();

  /**
   * Whether it is not known to be the newest: it was opened in another place than the one that it
   * served in, so it may be a copy, or nothing is in it yet.
   */
  boolean isMoved();

  /**
   * Takes the place of every register before it, with an id above all of theirs: all that it holds
   * is replaced at once. Durable when this returns.
   *
   * @throws RegisterException as {@link #compareAndSet}.
   */
  void takeOver(long nextId, long clusterId, View view, List<Member> former, Ledger ledger);

  /** A random number, not negative: the rules have no chance of their own. */
  int draw();

  /** The host's wall clock, in milliseconds since 1970. It may be wrong by any amount. */
  long wallClockMs();

  /** What it keeps beside the view. */
  Ledger ledger();

  /**
   * Replaces the ledger; the view stays. Durable when this returns.
   *
   * @throws RegisterException as {@link #compareAndSet}.
   */
  void keep(Ledger next);

  /** A view, and what nodes are to keep with it (W4). */
  default KeptView kept(View view) {
    Ledger ledger = ledger();
    return new KeptView(
        id(), view, former(), ledger.seats(), ledger.forcedNodeId(), ledger.wireVersion());
  }

  /** What was last noted of a node's directory. */
  LastSeen lastSeen(int nodeId);

  /** Notes what a node's directory has. Waits for no disk: it is on it soon after. */
  void note(int nodeId, LastSeen seen);
}
