package io.hotpair.engine.kernel.state;

import io.hotpair.engine.service.Operation;
import io.hotpair.journal.record.RecordFields;

/**
 * The numbers that records other than operations store in the field of the client sequence. Each
 * method is for one kind of record.
 */
public final class RecordNumbers {
  private RecordNumbers() {}

  /** Returns a TIMER record's correlation id. */
  public static long timerId(Operation record) {
    return record.clientSequence();
  }

  /** Like {@link #timerId}, for a record in a journal. */
  public static long storedTimerId(RecordFields record) {
    return record.clientSequence();
  }

  /** Returns the version of the view for which an EPOCH_START record was made. */
  public static long viewVersion(Operation record) {
    return record.clientSequence();
  }

  /** Returns the source's output that a link's OPERATION or LINK_MOVE record reaches. */
  public static long linkPosition(Operation record) {
    return record.clientSequence();
  }

  /** Like {@link #linkPosition}, for a record in a journal. */
  public static long storedLinkPosition(RecordFields record) {
    return record.clientSequence();
  }

  /** Returns a RULES record's session window, or {@link WindowField#ABSENT}. */
  static int window(Operation record) {
    return WindowField.of(record.clientSequence() & 0xFFFF_FFFFL); // the rest is a LossField's
  }
}
