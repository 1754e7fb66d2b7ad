package io.hotpair.engine.kernel.node;

import io.hotpair.engine.kernel.model.PeerMessage;
import io.hotpair.engine.kernel.node.membership.Durability;
import io.hotpair.engine.kernel.node.membership.ProtocolSettings;
import io.hotpair.engine.kernel.node.membership.ReplicaAdmission;
import io.hotpair.engine.kernel.node.membership.ReplicaProtocol;
import io.hotpair.engine.kernel.node.membership.StandbyAlignment;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import io.hotpair.journal.record.EpochTable;
import java.util.ArrayList;
import java.util.List;

/** Runs a replica's protocol with a manual clock, and with an epoch table instead of a journal. */
public final class LogRig {
  public static final int SELF = 0;
  public static final long INCARNATION = 10;

  public final EpochTable epochs = new EpochTable();
  public final RecordedOutput output = new RecordedOutput();
  public ReplicaProtocol protocol;
  public long nowNs = 1;

  /** Adds records to the journal. The arguments are pairs of epoch and record count. */
  public LogRig with(long... epochsAndCounts) {
    for (int i = 0; i < epochsAndCounts.length; i += 2) {
      for (long n = 0; n < epochsAndCounts[i + 1]; n++) {
        epochs.onRecord(epochsAndCounts[i], epochs.lastSequence() + 1);
      }
    }
    return this;
  }

  public LogRig start() {
    return start(ProtocolSettings.DEFAULT.withoutSettling());
  }

  public LogRig start(ProtocolSettings settings) {
    return start(settings, Durability.MAPPED);
  }

  public LogRig start(ProtocolSettings settings, Durability durability) {
    protocol = new ReplicaProtocol(SELF, epochs, settings, durability);
    protocol.onRegistered(INCARNATION);
    return this;
  }

  public void journal(long epoch) {
    long sequence = epochs.lastSequence() + 1;
    epochs.onRecord(epoch, sequence);
    protocol.onTaken(epoch, sequence, 1);
    protocol.onJournaled();
  }

  /** Journals an Admit record as the primary. */
  public void journalAdmit(long epoch, int newcomerId, long newcomerIncarnation, long version) {
    long sequence = epochs.lastSequence() + 1;
    epochs.onRecord(epoch, sequence);
    protocol.onAdmitJournaled(newcomerId, newcomerIncarnation, version, sequence);
    protocol.onTaken(epoch, sequence, 1);
    protocol.onJournaled();
  }

  void cut(long lastSequence) {
    epochs.cut(lastSequence);
    protocol.onJournalTruncated(lastSequence);
  }

  public void view(View view) {
    if (protocol.isNewerView(SELF, INCARNATION, view.version(), nowNs)) {
      protocol.installView(view);
      startEpoch();
    }
  }

  private void startEpoch() {
    if (protocol.isEpochStartDue() && output.sequence("epochStart v" + protocol.view().version())) {
      protocol.onEpochStarted();
    }
  }

  /** Advances time and performs the protocol's next step, as a node would. */
  public void tick(long afterNs) {
    nowNs += afterNs;
    startEpoch();
    if (protocol.isSequencing()) {
      admit();
    } else if (protocol.isFollowing()) {
      follow();
    }
  }

  private void admit() {
    ReplicaAdmission.Step step = protocol.nextForNewcomer(nowNs);
    if (step == ReplicaAdmission.Step.NOTHING) {
      return;
    }
    Member newcomer = protocol.newcomers().newcomer();
    String who =
        "v" + protocol.view().version() + " " + newcomer.nodeId() + "." + newcomer.incarnation();
    if (step == ReplicaAdmission.Step.ASK) {
      output.said.add("admit? " + who);
    } else if (step == ReplicaAdmission.Step.ADMIT && output.sequence("admit " + who)) {
      protocol.newcomers().onAdmitted(nowNs);
    } else if (step == ReplicaAdmission.Step.CANCEL && output.sequence("cancel " + who)) {
      protocol.newcomers().onCancelled();
    }
  }

  private void follow() {
    View view = protocol.view();
    StandbyAlignment alignment = protocol.alignment();
    switch (alignment.wanted(nowNs)) {
      case PREFIX ->
          output.said.add(
              "align? "
                  + view.primaryId()
                  + " e"
                  + view.epoch()
                  + " "
                  + epochs.lastEpoch()
                  + "/"
                  + epochs.lastSequence());
      case RECORDS -> alignment.onAsked(output.requestRecords(alignment.firstWanted()));
      case NO_MORE_RECORDS -> output.said.add("end " + alignment.firstWanted());
      case NOTHING, SNAPSHOT -> {
        // no test here begins with a pruned journal
      }
    }
  }

  /** Delivers the primary's alignment reply, and truncates the journal if necessary. */
  public void alignReply(PeerMessage.AlignReply reply) {
    long shared = protocol.onAlignReply(reply);
    if (shared < epochs.lastSequence()) {
      output.said.add("cut " + shared);
      cut(shared);
    }
  }

  /** Delivers a heartbeat with a peer's append position and the current view version. */
  public void ack(int nodeId, long incarnation, long epoch, long held) {
    ack(nodeId, incarnation, epoch, held, held);
  }

  /** Delivers a heartbeat from a peer that may not have applied all its committed records. */
  public void ack(int nodeId, long incarnation, long epoch, long held, long applied) {
    protocol.onAck(nodeId, incarnation, epoch, held, 0, nowNs);
    protocol.peers().onApplied(nodeId, incarnation, applied, held);
    protocol.peers().onBeat(nodeId, incarnation, 1, protocol.view().version());
  }

  /** Creates a view. The members are pairs of node id and incarnation. */
  public static View view(long version, long epoch, int primary, long... members) {
    List<Member> list = new ArrayList<>();
    for (int i = 0; i < members.length; i += 2) {
      list.add(new Member((int) members[i], members[i + 1]));
    }
    return new View(version, epoch, primary, list);
  }
}
