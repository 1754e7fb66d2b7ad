package io.hotpair.engine.kernel.outputs;

import io.hotpair.engine.kernel.model.Invariants;
import io.hotpair.engine.kernel.state.ReplicatedState;
import io.hotpair.engine.kernel.state.StateSnapshot;
import io.hotpair.journal.Journal;
import io.hotpair.journal.JournalCursor;
import io.hotpair.journal.JournalException;
import io.hotpair.journal.record.OutputRecord;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The outputs that a joining replica copies from the primary, because it installs a snapshot and
 * never applies the records that produced them (O4). The copies have their own log. They enter the
 * node's output log only after the snapshot is installed, so a catch-up that ends earlier leaves no
 * trace there (J1).
 *
 * <p>The first copy is the last output that the node already has. If the two match, all earlier
 * outputs match too, because the same record produced both. Otherwise the node copies everything
 * that the primary has. Use this class on one thread at a time.
 */
public final class CopiedOutputs {
  /** Installing frees the copies in this many steps, so that they are not on the disk twice. */
  public static final int INSTALL_STEPS = 32;

  private final Journal own;
  private final Journal copies;
  private final long target;
  private final boolean isPacking;
  private final OutputWriter writer;
  private final OutputRecord output = new OutputRecord();

  /** Whether the outputs before the first copy must come from the node's own log. */
  private boolean reliesOnOwn;

  /** Creates the copy of the outputs that were published before a snapshot. */
  public CopiedOutputs(Journal own, Journal copies, StateSnapshot snapshot) {
    this.own = own;
    this.copies = copies;
    target = snapshot.outputs();
    isPacking = snapshot.rules().hotpair() >= ReplicatedState.OUTPUTS_ARE_PACKED;
    writer = writerOf(copies);
  }

  private OutputWriter writerOf(Journal log) {
    OutputWriter created = new OutputWriter(log);
    created.isPacking(isPacking);
    return created;
  }

  /** Chooses the first output to copy, or resumes an earlier copy. */
  public void begin() {
    long overlap = Math.min(own.lastSequence(), target);
    reliesOnOwn = overlap >= own.firstSequence();
    if (reliesOnOwn && !continuesOwn()) {
      writer.restartAfter(overlap - 1);
    }
  }

  /** Returns the position after which outputs are still needed. */
  public long position() {
    return writer.last();
  }

  /** Takes the next output. Any other is a duplicate, or will be requested again. */
  public void onOutput(DirectBuffer buffer, int offset, int length) {
    if (position() < target
        && output.tryWrap(buffer, offset, length)
        && output.position() == position() + 1) {
      writer.append(output);
    }
  }

  /** Stops waiting for the outputs before {@code first}, which the primary does not have. */
  public void onFirstAvailable(long first) {
    long lastMissing = Math.min(first - 1, target);
    if (lastMissing > position()) {
      writer.restartAfter(lastMissing);
      reliesOnOwn = false;
    }
  }

  /** Returns whether the copy is complete. Starts again if the node's own outputs do not match. */
  public boolean tryComplete() {
    if (position() < target) {
      return false;
    }
    writer.flush();
    if (reliesOnOwn && !continuesOwn()) {
      writer.restartAfter(0);
    }
    reliesOnOwn = false;
    return position() == target;
  }

  /** Fsyncs everything that {@link #install} needs after a power failure. */
  public void force() {
    Invariants.check(copies.lastSequence() == target, "a snapshot is installed with its outputs");
    copies.force();
    own.forceUpTo(Math.min(own.lastSequence(), copies.firstSequence()));
  }

  /**
   * Makes the node's output log end with the copies, and fsyncs it. No other thread may write to
   * that log meanwhile. After a crash, call this again.
   *
   * @param onStep runs after each output, and may throw to abort the work.
   */
  public void install(Runnable onStep) {
    OutputWriter log = writerOf(own);
    if (continuesOwn()) {
      own.cut(copies.firstSequence());
    } else {
      log.restartAfter(copies.firstSequence() - 1);
    }
    long step = 1 + (target - log.last()) / INSTALL_STEPS;
    try (JournalCursor cursor = copies.cursor(log.last() + 1)) {
      while (cursor.next()) {
        log.append(cursor.output(output));
        onStep.run();
        if (log.last() % step == 0) {
          log.flush();
          own.force();
          copies.prune(log.last() - 1); // keeps an output to compare after a crash
        }
      }
    }
    log.flush();
    own.force();
    Invariants.check(own.lastSequence() == target, "the output log reaches an installed snapshot");
  }

  private boolean continuesOwn() {
    long position = copies.firstSequence();
    if (!has(copies, position) || !has(own, position)) {
      return false;
    }
    try (JournalCursor mine = own.cursor(position);
        JournalCursor copy = copies.cursor(position)) {
      return mine.next() && copy.next() && bytesOf(mine).equals(bytesOf(copy));
    } catch (JournalException | IllegalArgumentException e) {
      // Retention may have just deleted the output. A temporary error must not cost any outputs.
      if (!has(own, position)
          || (e instanceof JournalException failure && failure.isCorruption())) {
        return false;
      }
      throw e;
    }
  }

  private static boolean has(Journal log, long position) {
    return position >= log.firstSequence() && position <= log.lastSequence();
  }

  private static UnsafeBuffer bytesOf(JournalCursor record) {
    return new UnsafeBuffer(record.buffer(), record.offset(), record.length());
  }
}
