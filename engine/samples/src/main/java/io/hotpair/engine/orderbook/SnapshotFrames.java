package io.hotpair.engine.orderbook;

import org.agrona.DirectBuffer;

/**
 * Checks that a snapshot has all its frames, each as it should be and the right one first, and that
 * they make the state that was written. For one snapshot only.
 */
public final class SnapshotFrames {
  private final String subject;
  private final MessageForm form;
  private final int beginId;
  private int count;
  private long expected;
  private long digest;

  /**
   * Creates it.
   *
   * @param subject whose snapshot it is to be, for errors.
   * @param form of the frames.
   * @param beginId template id of the one that begins a snapshot.
   */
  public SnapshotFrames(String subject, MessageForm form, int beginId) {
    this.subject = subject;
    this.form = form;
    this.beginId = beginId;
  }

  /**
   * Another frame comes.
   *
   * @param buffer that holds it.
   * @param offset where it begins.
   * @param length in bytes.
   * @return its template id.
   * @throws IllegalArgumentException if it is none of these, or out of place.
   */
  public int next(DirectBuffer buffer, int offset, int length) {
    count++;
    int templateId = form.templateId(buffer, offset, length);
    if (templateId == MessageForm.NONE) {
      check(false, "is unknown in this version: " + MessageForm.describe(buffer, offset, length));
    }
    check(
        (templateId == beginId) == (count == 1),
        "is out of order: the header must be the first frame, and only the first");
    return templateId;
  }

  /**
   * What the first frame says.
   *
   * @param formatVersion of the snapshot.
   * @param known the version that can be read.
   * @param others how many frames follow.
   * @param stateDigest of the whole state.
   */
  public void begin(int formatVersion, int known, long others, long stateDigest) {
    checkFormat(formatVersion, known);
    expected = 1 + others;
    digest = stateDigest;
  }

  void checkFormat(int formatVersion, int known) {
    check(
        formatVersion == known,
        "has format version " + formatVersion + ", but this service reads version " + known);
  }

  /**
   * Checks the present frame.
   *
   * @param condition that must hold.
   * @param what is wrong otherwise.
   * @throws IllegalArgumentException if it does not.
   */
  public void check(boolean condition, String what) {
    if (!condition) {
      checkWhole(false, "frame " + count + " " + what);
    }
  }

  /**
   * Ends the snapshot.
   *
   * @param stateDigest of what the frames made.
   * @throws IllegalArgumentException if it is not what was written.
   */
  public void end(long stateDigest) {
    checkWhole(count > 0, "it has no frames");
    checkWhole(count == expected, "it should have " + expected + ", has " + count);
    checkWhole(stateDigest == digest, "its digest does not match its content");
  }

  /** Checks what all frames make. */
  void checkWhole(boolean condition, String what) {
    if (!condition) {
      throw new IllegalArgumentException("not a snapshot of " + subject + ": " + what);
    }
  }
}
