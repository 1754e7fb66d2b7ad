package io.hotpair.engine.internal.wiring;

import io.hotpair.engine.events.EventLog;
import io.hotpair.engine.events.NoticeCode;
import io.hotpair.engine.events.Notices;
import io.hotpair.engine.internal.counters.NodeTimes;
import io.hotpair.engine.internal.host.IsolatedFaults;
import io.hotpair.engine.kernel.model.NodeRole;
import io.hotpair.engine.kernel.model.RuleVersions;
import io.hotpair.engine.kernel.node.membership.BlockedUpgrade;
import io.hotpair.engine.kernel.node.membership.NodeState;
import io.hotpair.engine.kernel.node.ports.NodeEvents;
import io.hotpair.engine.kernel.node.ports.StageObserver;
import io.hotpair.engine.kernel.node.ports.StageTimes;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;

/** Writes a node's events to its event log, and raises the related notices. */
public final class LoggedNodeEvents implements NodeEvents {
  private static final String UNREADABLE_NOTICE = "recordUnreadable";

  private static final String DIVERGENCE = "divergence";
  private static final String CLIENT_PATH = "clientPath";
  private static final String RULES = "rules";
  private static final String PROBATION = "probation";

  private final EventLog log;
  private final LongConsumer onSnapshotInstalled;
  private final StageObserver observer;
  private final NodeTimes times;
  private final BiConsumer<NodeRole, View> roles;
  private View known = View.NONE;
  private Member diverged;

  /** {@code roles} is null if there is no role listener. */
  public LoggedNodeEvents(
      EventLog log,
      LongConsumer onSnapshotInstalled,
      StageObserver observer,
      NodeTimes times,
      BiConsumer<NodeRole, View> roles) {
    this.log = log;
    this.onSnapshotInstalled = onSnapshotInstalled;
    this.observer = observer;
    this.times = times;
    this.roles = roles;
  }

  @Override
  public StageObserver stages() {
    return observer;
  }

  @Override
  public LongConsumer waits() {
    return times::addOperation;
  }

  @Override
  public StageTimes stageTimes() {
    return times;
  }

  @Override
  public void onQueryFailed(Throwable error) {
    // A service throws this type to signal that it does not support a query.
    if (!(error instanceof UnsupportedOperationException)) {
      String impact = "The query was refused, and the node keeps serving.";
      if (error instanceof OutOfMemoryError) {
        impact +=
            " Garbage collection may have paused the node until now, which others report as a lost connection. Bound the memory that a query takes.";
      }
      new IsolatedFaults(log).onCallbackFailed("onQuery", impact, error);
    }
  }

  @Override
  public void onInvalidAnswerLength(String mistake) {
    String text =
        "The service "
            + mistake
            + ". The operation was applied, but its client got no answer. The node keeps serving."
            + " Fix onOperation: it must return 0 or the number of bytes that it wrote.";
    log.notices().report(NoticeCode.ANSWER_INVALID, "answerLength", text);
  }

  @Override
  public void onSnapshotInstalled(long sequence) {
    log.event("snapshotInstalled", "sequence", sequence);
    onSnapshotInstalled.accept(sequence);
  }

  @Override
  public void onView(View view, NodeRole role) {
    noteView(view);
    if (role != NodeRole.CATCHING_UP) {
      log.notices().clear(PROBATION);
    }
    if (view.members().size() > 1) {
      log.notices().clear(UNREADABLE_NOTICE); // the joining replica has caught up after all
    }
    if (roles != null) {
      roles.accept(role, view);
    }
    log.event(
        "view",
        "version",
        view.version(),
        "epoch",
        view.epoch(),
        "primary",
        view.primaryId(),
        "members",
        view.members(),
        "role",
        role.name());
  }

  @Override
  public void onProbation(long lengthNs) {
    log.notices()
        .raise(
            NoticeCode.LINK_UNSTABLE,
            PROBATION,
            "This node was removed from the view repeatedly while it was running. It rejoins after it"
                + " has kept up for at most "
                + TimeUnit.NANOSECONDS.toMillis(lengthNs)
                + " ms. "
                + NoticeCode.LINK_UNSTABLE.action());
  }

  @Override
  public void onState(NodeState state) {
    log.event("state", "state", state.name());
  }

  @Override
  public void onSequencing(long epoch, long firstSequence) {
    log.event("sequencing", "epoch", epoch, "firstSequence", firstSequence);
  }

  @Override
  public void onAnswering(long epoch) {
    log.event("answering", "epoch", epoch);
  }

  @Override
  public void onReplayed(long lastSequence) {
    log.event("replayed", "lastSequence", lastSequence);
  }

  @Override
  public void onJournalTruncated(long lastSequence, long formerLastSequence) {
    log.event("cut", "lastSequence", lastSequence, "formerLastSequence", formerLastSequence);
  }

  @Override
  public void onRules(RuleVersions inForce) {
    log.event("rules", "hotpair", inForce.hotpair(), "service", inForce.service());
  }

  /**
   * Updates the notice about a blocked service upgrade. The notice is raised only after a delay,
   * because every normal upgrade is blocked briefly.
   */
  @Override
  public void onRulesAwaited(BlockedUpgrade awaited) {
    if (awaited == BlockedUpgrade.NOTHING) {
      log.notices().clear(RULES);
    } else {
      log.notices()
          .raise(NoticeCode.SERVICE_UPGRADE_PENDING, RULES, awaited.text(), Notices.SETTLING_NS);
    }
  }

  @Override
  public void onUnreadableRecord(String reason) {
    log.event("recordUnreadable", "message", reason);
    log.notices()
        .raise(
            NoticeCode.RECORD_UNREADABLE,
            UNREADABLE_NOTICE,
            "This node keeps serving, but it could not read a record for a joining"
                + " replica, which needs a snapshot instead. Do not restart this node"
                + " before that replica is a hot standby. Run 'hotpair snapshot' on this"
                + " host. Cause: "
                + reason);
  }

  @Override
  public void onUnreadableOutput(String reason) {
    log.notices()
        .raise(
            NoticeCode.OUTPUT_UNREADABLE,
            "outputUnreadable",
            "Old outputs may be LOST: this node could not read an output for a joining replica,"
                + " which joins without that output and all earlier outputs. No operation is lost."
                + " Check this node's disk, and look for subscribers that report missing outputs."
                + " Cause: "
                + reason);
  }

  @Override
  public void onCorruptOutputReplaced(String reason) {
    log.notices()
        .report(
            NoticeCode.STORAGE_REPAIRED,
            "outputsRepaired",
            "This node's output log was corrupt, so the node recreates those outputs from its"
                + " journal. Nothing is lost. Check its disk. Cause: "
                + reason);
  }

  @Override
  public void onManyEpochs(int limit) {
    log.notices()
        .raise(
            NoticeCode.EPOCH_LIMIT_NEAR,
            "epochs",
            "The cluster has used more than half of its "
                + limit
                + " epochs. Each new primary uses one. Beyond the limit, snapshots fail and the"
                + " journal is never pruned. Stop any restart loop, and plan to load the"
                + " service's state into a new cluster.");
  }

  @Override
  public void onLinkStopped(String source, String reason) {
    // Readers rely on "source" naming the link here, and not the process.
    log.event("linkStopped", "link", source, "source", source, "reason", reason);
    log.notices()
        .raise(
            NoticeCode.LINK_STOPPED,
            "link." + source,
            "This component receives no more input from "
                + source
                + ": "
                + reason
                + ". "
                + NoticeCode.LINK_STOPPED.action());
  }

  @Override
  public void onLinkSkipped(String source, long from, long to) {
    log.event("linkSkipped", "link", source, "from", from, "to", to);
  }

  @Override
  public void onLinkStopEnded(String source) {
    log.event("linkStopEnded", "link", source);
    log.notices().clear("link." + source);
  }

  @Override
  public void onClientPathBroken(
      String responseChannel, int primaryId, int standbyId, int clients) {
    // The channel is aeron:udp?endpoint=ADDRESS:PORT, and may have further parameters.
    String address = responseChannel.replaceFirst(".*endpoint=([^|]*).*", "$1");
    log.notices()
        .raise(
            NoticeCode.CLIENT_PATH_BROKEN,
            CLIENT_PATH,
            "The path from the client at "
                + address
                + " to the primary, node "
                + primaryId
                + ", is broken"
                + (clients > 1 ? " (" + clients + " clients are affected)" : "")
                + ". Node "
                + standbyId
                + " relays the client's messages, so it is served as long as that node is a hot"
                + " standby. Check the network between the client's host and this host.");
  }

  @Override
  public void onClientPathsRestored() {
    log.notices().clear(CLIENT_PATH);
  }

  @Override
  public void onDivergence(
      long agreedSequence, long sequence, long ownDigest, int peerId, long peerDigest) {
    log.event(
        "divergence",
        "agreedSequence",
        agreedSequence,
        "sequence",
        sequence,
        "ownDigest",
        Long.toHexString(ownDigest),
        "peer",
        peerId,
        "peerDigest",
        Long.toHexString(peerDigest));
    diverged = new Member(peerId, known.incarnationOf(peerId));
    log.notices()
        .raise(
            NoticeCode.STATE_DIVERGED,
            DIVERGENCE,
            "This node's state differs from that of node "
                + peerId
                + " at record "
                + sequence
                + ", so clients may have received different answers. The service is not"
                + " deterministic, or memory is corrupt. Keep both journals, and restart"
                + " the standby with an empty hotpair.dir. Then replay both journals to"
                + " find the first operation that differs.");
  }

  /**
   * Records a new view. If the view shows that a diverged node has restarted and rejoined, clears
   * the divergence notice. The rejoined node has the same state as this node.
   */
  private void noteView(View view) {
    known = view;
    if (diverged != null && view.incarnationOf(diverged.nodeId()) > diverged.incarnation()) {
      diverged = null;
      log.notices().clear(DIVERGENCE);
    }
  }
}
