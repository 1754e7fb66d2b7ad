package io.hotpair.engine.operator.inspect;

import static io.hotpair.engine.operator.inspect.AuditTrail.Verdict.INCOMPLETE;
import static io.hotpair.engine.operator.inspect.AuditTrail.Verdict.UNCONFIRMED;

import io.hotpair.engine.internal.text.StackTraces;
import io.hotpair.engine.operator.inspect.AuditTrail.Kind;
import io.hotpair.engine.replay.JournalReplay;
import io.hotpair.engine.replay.ReplayListener;
import io.hotpair.engine.replay.ReplayOutput;
import io.hotpair.engine.replay.ReplaySession;
import io.hotpair.engine.replay.ReplayStart;
import io.hotpair.engine.service.Operation;
import io.hotpair.journal.JournalException;
import org.agrona.DirectBuffer;

/** Replays a period once, selects a trader's messages, and finds what the trail may lack. */
final class Audit implements ReplayListener {
  private final AuditSource source;
  private final AuditSelection selection;
  private final AuditTrail trail;
  private JournalReplay replay;
  private ReplayEvidence evidence;

  /** The last record with results that only a snapshot's digest can confirm. */
  private long needsDigest;

  /** The first record after the period, or else the last record. */
  private long needsCommit;

  private long lastSkipped;
  private long unknownSenders;
  private boolean hasOwnerOutputs;
  private boolean isNameSeen;

  Audit(AuditSource source, AuditSelection selection, AuditTrail trail) {
    this.source = source;
    this.selection = selection;
    this.trail = trail;
  }

  void run(ReplayedService service, ProgressBar bar) {
    ReplayStart start = source.startFor(selection.sinceNs);
    JournalReplay.Context context =
        service
            .newContext()
            .directory(source.directory())
            .archive(source.archive())
            .snapshot(start)
            .listener(this);
    try (JournalReplay opened = JournalReplay.open(context);
        ReplayEvidence stored = new ReplayEvidence(source.directory(), start)) {
      replay = opened;
      evidence = stored;
      trail.begin();
      checkStart();
      play(bar);
      checkSelection();
      checkEvidence();
      trail.end(scope());
    }
  }

  private void play(ProgressBar bar) {
    try {
      while (!isPastPeriod() && step(bar)) {
        needsCommit = replay.sequence();
        if (selection.hasOutputs() && selection.includes(replay.timestampNs())) {
          needsDigest = Math.max(needsDigest, evidence.lastUnlogged());
        }
      }
      checkEnd();
      checkTrader();
      while (isConfirmationAhead() && step(bar)) {
        // These records print nothing. They lead to a stored digest or an output that confirms the
        // rest.
      }
    } catch (Lines.ClosedException e) {
      throw e;
    } catch (RuntimeException | LinkageError | AssertionError | StackOverflowError e) {
      String cause =
          e instanceof JournalException
              ? e.getMessage() + " (a later --since may start from a snapshot beyond this point)"
              : e + StackTraces.placeOf(e) + ". Give the build that the nodes ran with --jar";
      trail.warn(
          isPastPeriod() ? UNCONFIRMED : INCOMPLETE,
          "The replay has failed after " + position() + ": " + cause);
    }
  }

  private boolean step(ProgressBar bar) {
    if (replay.sequence() >= source.end() || !replay.step()) {
      return false;
    }
    trail.endRecord();
    evidence.endRecord(replay);
    bar.onRead(replay.bytesRead(), replay.sequence());
    return true;
  }

  private boolean isPastPeriod() {
    return replay.timestampNs() > selection.untilNs;
  }

  private boolean isConfirmationAhead() {
    return evidence.difference() == null
        && (lacksCommit() || (lacksDigest() && evidence.hasDigestAhead()));
  }

  private boolean lacksCommit() {
    return !source.isCommitted() && evidence.committed() < needsCommit;
  }

  private boolean lacksDigest() {
    return evidence.digestMatched() < needsDigest;
  }

  private void checkStart() {
    // An imported cluster starts from a snapshot of record 1, and has lost nothing.
    if (replay.sequence() > 1 && replay.timestampNs() >= selection.sinceNs) {
      trail.warn(
          INCOMPLETE,
          "All messages up to "
              + position()
              + " are MISSING, because the journal is pruned. Give an archive that starts at record"
              + " 1 with --archive, or audit a backup");
    }
  }

  private void checkEnd() {
    if (isPastPeriod()) {
      return;
    }
    long askedNs = selection.hasEnd() ? selection.untilNs : selection.sinceNs;
    boolean isShort = replay.sequence() < source.end();
    boolean isCutOff = source.isCommitted() && source.currentNs() == 0;
    // Further records can have the same timestamp as the last one.
    if (isShort || isCutOff || askedNs > Math.max(source.currentNs(), replay.timestampNs() - 1)) {
      trail.warn(
          INCOMPLETE,
          "Messages after "
              + position()
              + " may be MISSING, because the directory does not reach the end of the period. Audit"
              + " a node that is caught up or a newer backup, or give an earlier --until");
    }
  }

  /** A mistyped name or owner would give an empty trail. Call this once the period is replayed. */
  private void checkTrader() {
    if (!isNameSeen && !replay.hasName(selection.name)) {
      trail.warn(
          UNCONFIRMED,
          "The cluster has no session name "
              + selection.name
              + " at "
              + position()
              + ". Check its spelling and case");
    }

    for (long owner : selection.owners) {
      if (replay.lastOutputTo(owner) == 0) {
        trail.warn(
            UNCONFIRMED,
            "Owner "
                + owner
                + " has had no output up to "
                + position()
                + ". Check that it is the trader's id, or give --no-owner");
      }
    }
  }

  private void checkSelection() {
    if (hasOwnerOutputs && selection.isOwnerUnknown()) {
      trail.warn(
          INCOMPLETE,
          "The trader's outputs are MISSING, because only the service knows its owner id. Give"
              + " that id with --owner, or give --no-owner");
    }
    if (unknownSenders > 0) {
      trail.warn(
          INCOMPLETE,
          "Ignored operations whose sender is unknown are left out: "
              + unknownSenders
              + ". They changed nothing. An earlier --since may find their sessions");
    }
  }

  private void checkEvidence() {
    if (evidence.difference() != null) {
      trail.warn(
          INCOMPLETE,
          "The answers and outputs may be WRONG, because the replay differs from "
              + evidence.difference()
              + ". Give the build that the nodes ran with --jar");
      return;
    }
    if (lacksCommit()) {
      trail.warn(
          UNCONFIRMED,
          "The records after "
              + evidence.committed()
              + " may never have been committed, and no running node was found in this directory."
              + " Audit a running node or a backup");
    }
    if (lacksDigest()) {
      trail.warn(
          UNCONFIRMED,
          "No stored digest confirms that this build responds as the nodes did after record "
              + evidence.digestMatched()
              + ". Run 'hotpair snapshot' on the node, and repeat the audit with an --until before"
              + " that snapshot");
    }
  }

  private String position() {
    return "record " + replay.sequence() + " at " + Timestamps.text(replay.timestampNs());
  }

  private String scope() {
    return "session name "
        + selection.name
        + (selection.owners.isEmpty() ? ", no owner" : ", owners " + selection.owners)
        + (selection.streams.isEmpty() ? "" : ", streams " + selection.streams)
        + ", from "
        + (selection.sinceNs == 0 ? "the start" : Timestamps.text(selection.sinceNs))
        + " to "
        + (selection.hasEnd() ? Timestamps.text(selection.untilNs) : position());
  }

  @Override
  public void onAnswer(Operation operation, DirectBuffer answer, int length) {
    if (operation.sequence() != lastSkipped && show(Kind.OPERATION, operation)) {
      trail.answer(operation, Sender.in(replay, operation.sessionId()), answer, length);
    }
  }

  @Override
  public void onSession(ReplaySession change) {
    if (selection.includes(change.timestampNs()) && selection.name.equals(change.name())) {
      isNameSeen = true;
      needsDigest = change.sequence(); // another build may close other sessions
      trail.session(change);
    }
  }

  @Override
  public void onSkipped(Operation operation) {
    lastSkipped = operation.sequence();
    show(Kind.SKIPPED, operation);
  }

  @Override
  public void onRepeat(Operation operation) {
    show(Kind.REPEAT, operation);
  }

  @Override
  public void onIgnored(Operation operation) {
    if (replay.knowsSender(operation.sessionId())) {
      show(Kind.IGNORED, operation);
    } else if (selection.includes(operation.timestampNs())) {
      unknownSenders++;
    }
  }

  /** Prints an operation if it is selected, and returns whether it is. */
  private boolean show(Kind kind, Operation operation) {
    if (!selection.includes(operation.timestampNs())
        || !selection.name.equals(replay.sessionName(operation.sessionId()))) {
      return false;
    }
    needsDigest = operation.sequence();
    isNameSeen = true;
    String note = kind == Kind.IGNORED ? replay.whyIgnored(operation.sessionId()) : "";
    trail.operation(kind, operation, Sender.in(replay, operation.sessionId()), note);
    return true;
  }

  @Override
  public void onForcedPromotion(long sequence, long timestampNs) {
    // The replay's position is still that of the preceding record.
    if (timestampNs >= selection.sinceNs && !isPastPeriod()) {
      trail.warn(
          INCOMPLETE,
          "Messages between "
              + position()
              + " and the forced promotion at "
              + Timestamps.text(timestampNs)
              + " may be LOST. Audit the former primary's journal too, if it has survived");
    }
  }

  @Override
  public void onOutput(ReplayOutput output) {
    evidence.onOutput(output);
    if (selection.includes(output.timestampNs())) {
      hasOwnerOutputs |= output.owner() != ReplayOutput.NO_OWNER;
      if (selection.isRecipientOf(output)) {
        trail.output(output);
      }
    }
  }
}
