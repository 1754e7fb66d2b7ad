package io.hotpair.engine.internal.protocol.watchdog;

import io.hotpair.engine.internal.protocol.identity.Ballot;
import io.hotpair.engine.internal.protocol.identity.KeptView;
import io.hotpair.engine.internal.protocol.identity.Ledger;
import io.hotpair.engine.internal.protocol.identity.Seat;
import io.hotpair.engine.internal.protocol.watchdog.Promises.Answer;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import java.util.ArrayList;
import java.util.List;

/** Everything that a takeover or a forced promotion writes to the register, in one write. */
record RegisterContent(long ballot, long clusterId, View view, List<Member> former, Ledger ledger) {
  /**
   * Rebuilds the cluster metadata for a new ballot (W4).
   *
   * @param stored the highest view that a node has stored.
   * @param seats the known registrations, with the directories that an operator has accepted.
   * @param answers of the processes that are running, or that are registered with that view.
   */
  static Ledger rebuildLedger(
      Register register,
      long ballot,
      KeptView stored,
      List<Seat> seats,
      List<Answer> answers,
      int wireVersion) {
    List<Seat> all = new ArrayList<>(seats);
    for (Answer answer : answers) {
      Member process = answer.process();
      if (process.incarnation() != 0 && all.stream().map(Seat::member).noneMatch(process::equals)) {
        all.add(new Seat(process, answer.claim().home()));
      }
    }
    Ledger own = register.ledger();
    boolean isBehind = stored.view().version() > register.read().version();
    return new Ledger(
        Math.max(own.lastIncarnation(), Ballot.base(ballot)),
        isBehind || own.terms() == null ? ConfigurationRule.adopt(stored, answers) : own.terms(),
        Seat.atMost(Ledger.MAX_SEATS, all, stored::needs),
        ballot,
        isBehind ? stored.forcedNodeId() : own.forcedNodeId(),
        wireVersion);
  }
}
