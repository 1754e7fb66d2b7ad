package io.hotpair.engine.orderbook;

import org.agrona.DirectBuffer;

/**
 * Validates the frames of a snapshot. It checks that the header comes first, that all frames are
 * present and well formed, and that the restored state has the expected digest. Use one instance
 * per snapshot.
 */
public final class SnapshotFrames {
  private final String subject;
  private final MessageForm form;
  private final int beginId;
  private int count;
  private long expected;
  private long digest;

  /**
   * Creates a validator.
   *
   * @param subject the name of the service, for error messages
   * @param form the valid frame types
   * @param beginId the template id of the header frame
   */
  public SnapshotFrames(String subject, MessageForm form, int beginId) {
    this.subject = subject;
    this.form = form;
    this.beginId = beginId;
  }

  /**
   * Validates the next frame, and returns its template id.
   *
   * @throws IllegalArgumentException if the frame is unknown or out of order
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
   * Checks the header frame's format version, and records the expected frame count and digest.
   *
   * @param formatVersion the snapshot's format version
   * @param known the format version that the service can read
   * @param others the number of frames after the header
   * @param stateDigest the digest stored in the header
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
   * Checks a condition on the current frame.
   *
   * @param what a description of the defect, for the error message
   * @throws IllegalArgumentException if the condition is false
   */
  public void check(boolean condition, String what) {
    if (!condition) {
      checkSnapshot(false, "frame " + count + " " + what);
    }
  }

  /**
   * Checks the snapshot after its last frame.
   *
   * @param stateDigest the digest of the restored state
   * @throws IllegalArgumentException if the frame count or the digest does not match the header
   */
  public void end(long stateDigest) {
    checkSnapshot(count > 0, "it has no frames");
    checkSnapshot(count == expected, "it should have " + expected + ", has " + count);
    checkSnapshot(stateDigest == digest, "its digest does not match its content");
  }

  /** Checks a condition on the entire snapshot. */
  void checkSnapshot(boolean condition, String what) {
    if (!condition) {
      throw new IllegalArgumentException("not a snapshot of " + subject + ": " + what);
    }
  }
}
