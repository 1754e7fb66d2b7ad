package io.hotpair.journal.record;

import io.hotpair.journal.sbe.RecordKind;

/**
 * Packs consecutive operations of one epoch into a batch, for the journal or for the standbys. The
 * operations may be from different sessions. Not thread-safe. It does not allocate.
 */
public final class BatchWriter extends PackWriter {
  /** A batch of this length fills one datagram at the default MTU, with a signature. */
  private static final int MAX_LENGTH = 1344;

  // The fields of the last operation in the batch.
  private long timestampNs;
  private long sessionId;
  private long clientSequence;

  public BatchWriter() {
    this(PackLayout.MAX_LENGTH);
  }

  /** Creates a writer whose batches exceed {@code ceiling} bytes only with a single record. */
  public BatchWriter(int ceiling) {
    super(PackLayout.OPERATIONS, MAX_LENGTH, ceiling);
  }

  /** Returns whether a record can be part of a batch. */
  public static boolean accepts(RecordFields record) {
    return record.kind() == RecordKind.OPERATION
        && record.payloadLength() <= PackLayout.MAX_PAYLOAD_LENGTH;
  }

  /**
   * Adds a record that this class {@link #accepts}. That always succeeds in an empty batch.
   *
   * @return false if the batch is unchanged, because it is full or the record does not continue it.
   */
  public boolean add(RecordFields record) {
    long epoch = record.epoch();
    long sequence = record.sequence();
    int length = record.payloadLength();
    if (begin(epoch, sequence, length)) {
      putVarint(epoch);
      timestampNs = 0;
      sessionId = 0;
      clientSequence = 0;
    } else if (epoch != lastEpoch || sequence != lastSequence + 1) {
      return false;
    }
    long session = record.sessionId();
    long number = record.clientSequence();
    long timeNs = record.timestampNs();
    boolean hasSession = session != sessionId || number != clientSequence + 1;
    putVarint(2L * length + (hasSession ? 1 : 0));
    if (hasSession) {
      putVarint(PackLayout.zigzag(session));
      putVarint(number);
    }
    putVarint(timeNs - timestampNs);
    record.buffer().getBytes(record.payloadOffset(), bytes, index, length);
    index += length;
    if (!end(epoch, sequence)) {
      return false;
    }
    timestampNs = timeNs;
    sessionId = session;
    clientSequence = number;
    return true;
  }

  /**
   * Adds the rest of a run, as far as it fits and continues the batch. The cursor is then at the
   * first operation that was left out, or at its end.
   */
  public void addAll(RunCursor run) {
    if (!add(run)) {
      return;
    }
    int start = run.payloadEnd();
    int limit = start + room();
    int end = start;
    int count = 0;
    while (run.next() && run.payloadEnd() <= limit) {
      end = run.payloadEnd();
      count++;
    }
    if (count > 0) {
      run.buffer().getBytes(start, bytes, index, end - start);
      extend(count, end - start);
      clientSequence += count;
    }
  }
}
