package io.hotpair.engine.internal.storage;

import io.hotpair.engine.events.NoticeCode;
import io.hotpair.engine.internal.adapter.AdapterLog;
import io.hotpair.engine.internal.storage.MismatchFile.Mismatch;
import io.hotpair.engine.kernel.node.pipeline.ReplayMismatchException;
import io.hotpair.journal.JournalException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Decides what follows a replay that has differed from the stored digests (S9, S10). The node
 * stops, and leaves a {@link MismatchFile}. If the same build is launched again, it carries out an
 * operator's acceptance, or else must pass the same comparison. Any other build just replays.
 */
final class ReplayMismatches {

  /**
   * Has the records between which accepted results begin to differ, until the history has that
   * loss. It binds every build, because the digests that would show the difference are gone.
   */
  private static final String REPLACED_NAME = "REPLACED";

  private static final Pattern REPLACED_FORM = Pattern.compile("([0-9]{1,18}) ([0-9]{1,18})");
  private static final String STOP_NOTICE = "replayMismatch";

  private final Path directory;
  private final StoragePort port;
  private final AdapterLog log;
  private final MismatchFile file;
  private final Path replaced;

  private record Replaced(long matchedTo, long sequence) {}

  /** Learns that accepted results begin to differ after one record, and by another. */
  @FunctionalInterface
  interface Replacements {
    void onReplaced(long matchedTo, long sequence);
  }

  ReplayMismatches(StoragePlan plan, StoragePort port) {
    this.port = port;
    directory = plan.directory();
    log = plan.log();
    file = new MismatchFile(port.disk(), directory);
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
    try {
      file.store(mismatch);
    } catch (IOException e) {
      text += ". Before that command, fix the disk and start this node once more: " + e;
    }
    log.notices().raise(NoticeCode.REPLAY_MISMATCH, STOP_NOTICE, text);
    return found.withMessage(NoticeCode.REPLAY_MISMATCH.message(text));
  }

  private String describe(ReplayMismatchException found, Mismatch mismatch) {
    String path = directory.toAbsolutePath().toString();
    return "This node does not serve, because "
        + found.getMessage()
        + ". The service has changed without a new rulesVersion(), or is not deterministic. No"
        + " output was overwritten. Start the earlier build. If a primary serves with this build,"
        + " start this node with an empty directory instead. Or accept the new results, which may"
        + " CONTRADICT what clients have received, and start this build again. Subscribers then"
        + " get a gap for the outputs from record "
        + (found.matchedTo() + 1)
        + " to the journal's end: hotpair"
        + " accept-replay "
        + (path.matches("[\\w/.+-]+") ? path : "'" + path.replace("'", "'\\''") + "'")
        + " "
        + mismatch.id()
        + " --why TEXT";
  }

  /**
   * Carries out an operator's acceptance, and prepares the node for its replay. The directory must
   * be locked.
   *
   * @return the record at which this build has differed without an acceptance, or 0.
   */
  long onLaunch(DigestFile digests, Runnable onAccepted, Replacements replacements) {
    log.notices().clear(STOP_NOTICE); // an earlier launch may have used the same log
    try {
      Mismatch mismatch = ofThisBuild().orElse(null);
      if (mismatch != null && mismatch.acceptedWhy() != null) {
        long matchedTo = mismatch.matchedTo();
        if (port.disk().exists(replaced)) {
          matchedTo = Math.min(matchedTo, readReplaced().matchedTo());
        }
        port.disk().replace(replaced, matchedTo + " " + mismatch.sequence() + "\n");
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
        mismatch = null;
      }
      if (port.disk().exists(replaced)) {
        Replaced records = readReplaced();
        replacements.onReplaced(records.matchedTo(), records.sequence());
      }
      return mismatch == null ? 0 : mismatch.sequence();
    } catch (IOException e) {
      throw unusable(e);
    }
  }

  /** A damaged file still shows that results were replaced. */
  private Replaced readReplaced() throws IOException {
    Matcher numbers = REPLACED_FORM.matcher(port.disk().readText(replaced).strip());
    return numbers.matches()
        ? new Replaced(Long.parseLong(numbers.group(1)), Long.parseLong(numbers.group(2)))
        : new Replaced(0, 0);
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

  /** Forgets a mismatch, which no decision may refer to any more. Call this periodically. */
  void onConfirmed() {
    try {
      file.delete();
    } catch (IOException e) {
      // The next call tries again.
    }
  }

  private Optional<Mismatch> ofThisBuild() throws IOException {
    return file.read().filter(mismatch -> mismatch.build().equals(port.build()));
  }

  private JournalException unusable(IOException e) {
    return new JournalException("the files in " + directory + " cannot be used: " + e, e);
  }
}
