package io.hotpair.engine.drill;

import io.hotpair.engine.drill.proof.AccountsProof;
import io.hotpair.engine.drill.proof.AnswerGap;
import io.hotpair.engine.drill.proof.ClientEvidence;
import io.hotpair.engine.drill.proof.LinkProof;
import io.hotpair.engine.drill.proof.OutputEvidence;
import io.hotpair.engine.harness.load.LoadResult;
import io.hotpair.engine.harness.runqueue.RunQueueLatency;
import java.util.List;
import java.util.Optional;

/**
 * All that a drill's verdict is made from. The load and the first client are the drill's own, and
 * talk to the first component, whose outputs these are if it says any. Misplaced is what lies in
 * another order than clients saw. Each fault that was done has the longest silence that it caused.
 * False suspicions are those that the watchdog took back; troubles, anything else that went wrong.
 */
public record Evidence(
    LoadResult load,
    RunQueueLatency runQueue,
    List<ClientEvidence> clients,
    List<NodeEvidence> components,
    List<LinkProof> links,
    Optional<AccountsProof> accounts,
    Optional<OutputEvidence> outputs,
    Optional<String> misplaced,
    List<FailoverGap> failovers,
    int plannedKills,
    List<AnswerGap> faults,
    int plannedFaults,
    long falseSuspicions,
    List<String> troubles) {}
