package io.hotpair.engine.internal.storage;

import io.hotpair.engine.events.NoticeCode;
import io.hotpair.engine.internal.adapter.AdapterLog;
import io.hotpair.engine.internal.storage.MismatchFile.Mismatch;
import io.hotpair.engine.kernel.node.pipeline.ReplayMismatchException;
import io.hotpair.journal.JournalException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Decides what follows a replay that has differed from the stored digests (S9). The node stops, and
 * leaves a {@link MismatchFile}. If the same build is launched again, it carries out an operator's
 * acceptance, or else repairs itself from a serving peer. Any other build just replays.
 *
 * <p>A repair helps if the stored digests were wrong, or if the peer has accepted the new results.
 * It cannot make a changed build right, so each build gets only one.
 */
final class ReplayMismatches {
  /** Lists the builds that have had their repair, oldest first. It is never set aside. */
  private static final String REPAIRED_NAME = "REPAIRED-BUILDS";

  /**
   * Has the record from which accepted results differ, until the history has that loss. It binds
   * every build, because the digests that would show the difference are gone.
   */
  private static final String REPLACED_NAME = "REPLACED";

  private static final int MAX_BUILDS = 64;
  private static final String STOP_NOTICE = "replayMismatch";
  private static final String REPAIR_NOTICE = "replayRepaired";

  private final Path directory;
  private final StoragePort port;
  private final AdapterLog log;
  private final MismatchFile file;
  private final Path repaired;
  private final Path replaced;

  ReplayMismatches(StoragePlan plan, StoragePort port) {
    this.port = port;
    directory = plan.directory();
    log = plan.log();
    file = new MismatchFile(port.disk(), directory);
    repaired = directory.resolve(REPAIRED_NAME);
    replaced = directory.resolve(REPLACED_NAME);
  }

  /** Stores a mismatch, and returns the failure to report. */
  RuntimeException onMismatch(ReplayMismatchException found) {
    Mismatch mismatch = Mismatch.of(found, port.build());
    log.event(
        "replayMismatch",
        "sequence",
        found.sequence(),
        "storedDigest",
        Long.toHexString(found.stored()),
        "replayedDigest",
        Long.toHexString(found.replayed()),
        "id",
        mismatch.id());
    String text = describe(found, mismatch);
    boolean mayRepair = false;
    try {
      file.store(mismatch);
      mayRepair = !found.isOfPrimary() && !repairedBuilds().contains(mismatch.build());
    } catch (IOException e) {
      text += ". Before that command, fix the disk and start this node once more: " + e;
    }
    log.notices().raise(NoticeCode.REPLAY_MISMATCH, STOP_NOTICE, text);
    String message = NoticeCode.REPLAY_MISMATCH.message(text);
    return mayRepair
        ? RepairNeededException.withMessage(
            message
                + ". Or launch this build again: if another node serves, this node copies that"
                + " node's data",
            found)
        : found.withMessage(message);
  }

  private String describe(ReplayMismatchException found, Mismatch mismatch) {
    String path = directory.toAbsolutePath().toString();
    return "This node does not serve, because "
        + found.getMessage()
        + ". The service has changed without a new rulesVersion(), or is not deterministic. No"
        + " output was overwritten. Start the earlier build. Or accept the new results, which may"
        + " CONTRADICT what clients have received, and start this build again: hotpair"
        + " accept-replay "
        + (path.matches("[\\w/.+-]+") ? path : "'" + path.replace("'", "'\\''") + "'")
        + " "
        + mismatch.id()
        + " --why TEXT";
  }

  /**
   * Sets the node's files aside if this build has stopped at a mismatch, has had no repair, and
   * another node serves. Call this before the files are opened.
   */
  void repairIfDue(List<String> derived) {
    try {
      Optional<Mismatch> mismatch = ofThisBuild().filter(own -> own.acceptedWhy() == null);
      if (mismatch.isEmpty() || repairedBuilds().contains(port.build())) {
        return;
      }
      Optional<Path> kept = port.setAsideIfPeerServes(derived);
      if (kept.isPresent()) {
        List<String> builds = new ArrayList<>(repairedBuilds());
        builds.add(port.build());
        builds.subList(0, Math.max(0, builds.size() - MAX_BUILDS)).clear();
        port.disk().replace(repaired, String.join("\n", builds) + "\n");
        String cause = "the replay has differed at record " + mismatch.get().sequence();
        log.event("repairing", "keptIn", kept.get().toString(), "message", cause);
      }
    } catch (IOException e) {
      throw unusable(e);
    }
  }

  /**
   * Carries out an operator's acceptance, and recalls a repair. The directory must be locked.
   *
   * @return the record at which accepted results have differed, until {@link #onLossReported}.
   */
  OptionalLong onLaunch(DigestFile digests, Runnable onAccepted) {
    log.notices().clear(STOP_NOTICE); // an earlier launch may have used the same log
    log.notices().clear(REPAIR_NOTICE);
    try {
      Mismatch mismatch = ofThisBuild().orElse(null);
      if (mismatch != null && mismatch.acceptedWhy() != null) {
        port.disk().replace(replaced, mismatch.sequence() + "\n");
        onAccepted.run();
        digests.removeFrom(mismatch.sequence());
        log.event(
            "replayAccepted",
            "sequence",
            mismatch.sequence(),
            "id",
            mismatch.id(),
            "why",
            mismatch.acceptedWhy());
        file.delete();
      }
      if (port.disk().exists(repaired) && repairedBuilds().contains(port.build())) {
        raiseRepaired();
      }
      return port.disk().exists(replaced) ? OptionalLong.of(readReplaced()) : OptionalLong.empty();
    } catch (IOException e) {
      throw unusable(e);
    }
  }

  /** A damaged file still shows that results were replaced. */
  private long readReplaced() throws IOException {
    String text = port.disk().readText(replaced).strip();
    return text.matches("[0-9]{1,18}") ? Long.parseLong(text) : 0;
  }

  /** Forgets that results were replaced. Call this periodically. */
  void onLossReported() {
    try {
      if (port.disk().exists(replaced)) {
        port.disk().deleteDurably(replaced);
      }
    } catch (IOException e) {
      // The next call tries again.
    }
  }

  private void raiseRepaired() {
    log.notices()
        .raise(
            NoticeCode.REPLAY_REPAIRED,
            REPAIR_NOTICE,
            "This build has replayed old records to other results, so this node has copied the"
                + " primary's data. Its old files are in given-up. If the build has changed without"
                + " a new rulesVersion(), do not install it on the other nodes, and go back to the"
                + " earlier build. Otherwise, delete "
                + repaired.toAbsolutePath()
                + " to clear this notice.");
  }

  /** Forgets a mismatch, which no decision may refer to any more. Call this periodically. */
  void onConfirmed() {
    try {
      file.delete();
    } catch (IOException e) {
      // The next call tries again.
    }
    if (!port.disk().exists(repaired)) {
      log.notices().clear(REPAIR_NOTICE);
    }
  }

  private Optional<Mismatch> ofThisBuild() throws IOException {
    return file.read().filter(mismatch -> mismatch.build().equals(port.build()));
  }

  private List<String> repairedBuilds() throws IOException {
    return port.disk().exists(repaired)
        ? port.disk().readText(repaired).lines().toList()
        : List.of();
  }

  private JournalException unusable(IOException e) {
    return new JournalException("the files in " + directory + " cannot be used: " + e, e);
  }
}
