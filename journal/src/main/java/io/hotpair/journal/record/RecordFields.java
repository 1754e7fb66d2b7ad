package io.hotpair.journal.record;

import io.hotpair.journal.sbe.RecordKind;
import org.agrona.DirectBuffer;

/** The content of a record, whether it is encoded, in a batch or in a node's ring. */
public interface RecordFields {
  RecordKind kind();

  long epoch();

  long sequence();

  long timestampNs();

  long sessionId();

  long clientSequence();

  /** Returns the buffer that holds the payload. */
  DirectBuffer buffer();

  int payloadOffset();

  int payloadLength();

  /**
   * Returns the number of records in the {@linkplain RunLayout run} that this record begins. The
   * other fields are those of this record.
   */
  default int count() {
    return 1;
  }

  /** Returns the number of bytes from {@link #payloadOffset} to the end of the run. */
  default int runLength() {
    return payloadLength();
  }
}
