package io.hotpair.engine.kernel.node;

import io.hotpair.engine.kernel.model.ClusterConfiguration;
import io.hotpair.engine.kernel.model.RuleVersions;
import io.hotpair.engine.kernel.node.catchup.CatchUp;
import io.hotpair.engine.kernel.node.links.LinkFeeds;
import io.hotpair.engine.kernel.node.membership.ReplicaProtocol;
import io.hotpair.engine.kernel.node.membership.SharedRole;
import io.hotpair.engine.kernel.node.pipeline.AckSender;
import io.hotpair.engine.kernel.node.pipeline.ApplyStage;
import io.hotpair.engine.kernel.node.pipeline.CommitStage;
import io.hotpair.engine.kernel.node.pipeline.CycleBudget;
import io.hotpair.engine.kernel.node.pipeline.DigestComparison;
import io.hotpair.engine.kernel.node.pipeline.DigestLog;
import io.hotpair.engine.kernel.node.pipeline.JournalStage;
import io.hotpair.engine.kernel.node.pipeline.LatencyMeter;
import io.hotpair.engine.kernel.node.pipeline.RecordFeed;
import io.hotpair.engine.kernel.node.pipeline.ReplayFeed;
import io.hotpair.engine.kernel.node.pipeline.ReplicateStage;
import io.hotpair.engine.kernel.node.pipeline.ReplicatedClock;
import io.hotpair.engine.kernel.node.pipeline.RulesVersionTracker;
import io.hotpair.engine.kernel.node.pipeline.StageTools;
import io.hotpair.engine.kernel.node.pipeline.TimerFeed;
import io.hotpair.engine.kernel.node.ports.NodeClocks;
import io.hotpair.engine.kernel.node.ports.NodeEvents;
import io.hotpair.engine.kernel.node.ports.NodeSettings;
import io.hotpair.engine.kernel.node.ports.PeerOutput;
import io.hotpair.engine.kernel.node.ports.PipelineSettings;
import io.hotpair.engine.kernel.node.ports.SnapshotTransfers;
import io.hotpair.engine.kernel.node.ports.StageObserver;
import io.hotpair.engine.kernel.node.ring.ClientSequences;
import io.hotpair.engine.kernel.node.ring.OperationRing;
import io.hotpair.engine.kernel.node.ring.SlotPublisher;
import io.hotpair.engine.kernel.node.sessions.Egress;
import io.hotpair.engine.kernel.node.sessions.InProcessClients;
import io.hotpair.engine.kernel.node.sessions.IngressFeed;
import io.hotpair.engine.kernel.node.sessions.QueryHandler;
import io.hotpair.engine.kernel.state.ReplicatedState;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.journal.Journal;
import org.agrona.concurrent.NanoClock;

/**
 * Creates the parts of a node and connects them. This class has no behavior of its own. {@link
 * Node} and its helpers read the parts from its fields.
 */
final class NodeParts {
  final int nodeId;
  final PipelineSettings settings;
  final Journal journal;
  final SnapshotTransfers transfers;
  final PeerOutput output;
  final NodeEvents events;
  final NanoClock nanoClock;
  final RuleVersions applicable;

  final SharedRole sharedRole = new SharedRole();
  final ClientSequences clientSequences = new ClientSequences();
  final InProcessClients inProcess = new InProcessClients();
  final ReplicaProtocol protocol;
  final RulesVersionTracker rules;
  final ReplicatedClock clock;
  final CycleBudget turn;
  final OperationRing ring;
  final SlotPublisher publisher;

  final IngressFeed ingress;
  final LinkFeeds links;
  final RecordFeed records;
  final ReplayFeed replay;
  final TimerFeed timers;

  final JournalStage journalStage;
  final ReplicateStage replicateStage;
  final CommitStage commitStage;
  final ApplyStage applyStage;
  final Egress egress;

  final AckSender acks;
  final DigestLog digests;
  final DigestComparison comparison;
  final CatchUp catchUp;

  NodeParts(
      NodeSettings nodeSettings,
      Journal journal,
      SnapshotTransfers transfers,
      ReplicatedService service,
      PeerOutput output,
      NodeEvents events,
      NodeClocks clocks) {
    nodeId = nodeSettings.nodeId();
    settings = nodeSettings.pipeline();
    this.journal = journal;
    this.transfers = transfers;
    this.output = output;
    this.events = events;
    nanoClock = clocks.monotonic();
    applicable = new RuleVersions(ReplicatedState.RULES, service.rulesVersion());
    ClusterConfiguration configuration = settings.configuration();
    PipelineSettings.Waits waits = settings.waits();
    StageObserver observer = events.stages();

    turn = new CycleBudget(nanoClock, waits.turnNs());
    ring = new OperationRing(settings.ringSize(), configuration.operationMaxLength());
    publisher = new SlotPublisher(ring);
    protocol = new ReplicaProtocol(nodeId, journal.epochs(), nodeSettings.protocol());
    rules = new RulesVersionTracker(nodeId, applicable, protocol, publisher, events);
    clock = new ReplicatedClock(clocks.wall(), nanoClock.nanoTime());

    ingress =
        new IngressFeed(
            ring,
            protocol,
            clientSequences,
            inProcess::isLive,
            sharedRole,
            output,
            settings,
            observer);
    links = new LinkFeeds(ingress, events::onLinkStopped, configuration.operationMaxLength());
    records = new RecordFeed(ring, protocol, observer);
    replay = new ReplayFeed(ring, journal, turn);

    StageTools tools = new StageTools(ring, observer, turn);
    journalStage =
        new JournalStage(
            tools, journal, protocol, clientSequences, settings.durability(), clock, rules);
    replicateStage = new ReplicateStage(tools, protocol, output, nanoClock, waits.sendPatienceNs());
    commitStage = new CommitStage(tools, protocol, journal, clientSequences, rules);

    egress = new Egress(output::openAnswers, sharedRole, inProcess, settings, nanoClock);
    ReplicatedState state = new ReplicatedState(service, egress, configuration.sessionWindow());
    state.skipping(journal::skips);
    egress.sessions(state.sessions());
    digests = new DigestLog(configuration.digestInterval());
    comparison = new DigestComparison(digests, protocol, events);
    // The apply stage may run on another thread, so it has its own time limit.
    StageTools applyTools =
        new StageTools(ring, observer, new CycleBudget(nanoClock, waits.turnNs()));
    LatencyMeter meter = new LatencyMeter(sharedRole, clocks.wall(), events.waits());
    QueryHandler queries = new QueryHandler(state, egress, events::onQueryFailed);
    applyStage =
        new ApplyStage(applyTools, state, egress, queries, sharedRole, digests, meter, transfers);
    timers = new TimerFeed(ring, state, sharedRole, clocks);

    acks =
        new AckSender(
            journal, protocol, output, observer, records::inProcessSequence, waits.ackHoldNs());
    catchUp =
        new CatchUp(
            journal,
            transfers,
            protocol,
            output,
            turn::isOver,
            events::onUnreadableRecord,
            nanoClock);
  }
}
