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
}
