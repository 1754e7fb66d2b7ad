package io.hotpair.engine.kernel.state;

import io.hotpair.engine.kernel.model.Limit;
import io.hotpair.engine.service.Outputs;
import io.hotpair.journal.record.OutputRecord;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Numbers a service's outputs. The position of each stream is part of the replicated state, so
 * every node gives an output the same number and the same bytes. This class allocates only for a
 * stream's first output. Used only on the apply thread.
 */
public final class OutputStreams implements Outputs {

  /** The maximum length in bytes of a record in the output log. */
  public static final int MAX_RECORD_LENGTH = OutputRecord.PAYLOAD_OFFSET + MAX_LENGTH;

  private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9.-]{0,63}");

  // The columns of a stream's row.
  private static final int NUMBER = 0;
  private static final int EPOCH = 1;
  private static final int POSITION = 2;
  private static final int MARK = 3;
  private static final int COLUMNS = 4;

  /** A stream's last output, and the position of its last mark. */
  record Stream(long number, long epoch, long position, long mark) {}

  private final List<String> names;
  private final AnswerOutput output;
  private final OutputDigest digest;
  private final HostFailure failure;
  private final long markMask;
  private final LongTable owners = new LongTable(COLUMNS);

  /** The rows of the declared public streams, which have most outputs. */
  private final long[][] publicRows;

  private final long[] ownerRow = new long[COLUMNS];
  private final ServiceBuffer payload = ServiceBuffer.forOutputs();
  private final byte[] bytes = payload.content().byteArray();
  private final OutputRecord record = new OutputRecord();
  private int ownerIndex;
  private boolean isEnabled;
  private long position;
  private long epoch;
  private final LossEpoch lossEpoch;
  private long madeBy;
  private long timestampNs;

  OutputStreams(
      AnswerOutput output,
      OutputDigest digest,
      HostFailure failure,
      LossEpoch lossEpoch,
      Limit markInterval,
      String... names) {
    this.lossEpoch = lossEpoch;
    markMask = markInterval.value() - 1;
    this.failure = failure;
    this.output = output;
    this.digest = digest;
    this.names = List.of(names);
    publicRows = new long[names.length][COLUMNS];
    for (String name : names) {
      if (!NAME.matcher(name).matches()
          || this.names.indexOf(name) != this.names.lastIndexOf(name)) {
        throw new IllegalArgumentException(
            "stream '"
                + name
                + "': names must be unique, and may contain only lower-case letters, digits, . and"
                + " -");
      }
    }
  }

  /**
   * Enables or disables outputs. Outputs are discarded while they are disabled, which lasts until
   * the cluster's rules version supports them.
   */
  void enable(boolean isPossible) {
    isEnabled = isPossible;
  }

  /**
   * Sets the record that is being applied. Outputs published after this call are attributed to that
   * record.
   */
  void at(long recordEpoch, long sequence, long recordTimestampNs) {
    epoch = recordEpoch;
    madeBy = sequence;
    timestampNs = recordTimestampNs;
  }

  @Override
  public ServiceBuffer buffer() {
    return payload;
  }

  @Override
  public long toOwner(long owner, int length) {
    if (owner < 0) {
      throw new IllegalArgumentException("owner " + owner + " must not be negative");
    }
    return publish(owner, length);
  }

  @Override
  public long toStream(int stream, int length) {
    if (stream < 1 || stream > names.size()) {
      throw new IllegalArgumentException(
          "stream "
              + stream
              + " does not exist: the service declared streams 1 to "
              + names.size()
              + " in onStart");
    }
    return publish(-stream, length);
  }

  private long publish(long streamId, int length) {
    if (length < 0 || length > MAX_LENGTH) {
      throw new IllegalArgumentException(
          "the output has "
              + length
              + " bytes, but must have 0 to "
              + MAX_LENGTH
              + ". Publish it in parts");
    }
    if (!isEnabled) {
      return 0;
    }
    failure.rethrow();
    try {
      return add(streamId, length);
    } catch (RuntimeException | Error e) {
      failure.record(e);
      throw e;
    }
  }

  private long add(long streamId, int length) {
    assert streamId >= 0 || isDeclared(streamId) : "an output has an owner or a declared stream";
    long[] row = rowOf(streamId);
    record
        .at(streamId, ++row[NUMBER], ++position)
        .causedBy(epoch, madeBy, timestampNs)
        .after(row[EPOCH], row[POSITION], row[MARK])
        .payload(bytes, 0, length);
    row[EPOCH] = epoch;
    row[POSITION] = position;
    if ((row[NUMBER] & markMask) == 0) {
      row[MARK] = position;
    }
    store(streamId, row);
    assert row[NUMBER] <= position : "a stream has no more outputs than the log";
    digest.add(record);
    output.onOutput(record);
    return record.number();
  }

  /** A snapshot may have undeclared public streams. Their rows are in the owners' table. */
  private boolean isDeclared(long streamId) {
    return streamId < 0 && ~streamId < publicRows.length;
  }

  /** Returns a stream's row, which is valid until the next call. Changes need {@link #store}. */
  private long[] rowOf(long streamId) {
    if (isDeclared(streamId)) {
      return publicRows[(int) ~streamId];
    }
    ownerIndex = owners.find(streamId);
    for (int column = 0; column < COLUMNS; column++) {
      ownerRow[column] = owners.get(ownerIndex, column);
    }
    return ownerRow;
  }

  /** Stores the row that {@link #rowOf} has returned last. */
  private void store(long streamId, long[] values) {
    if (!isDeclared(streamId)) {
      int row = ownerIndex == LongTable.NONE ? owners.add(streamId) : ownerIndex;
      for (int column = 0; column < COLUMNS; column++) {
        owners.set(row, column, values[column]);
      }
    }
  }

  /** Returns the id of a public stream, which is negative, or 0 if there is no such stream. */
  public long idOf(String name) {
    return -1L - names.indexOf(name);
  }

  /**
   * Returns why a service lacks the given outputs, or null if it has them.
   *
   * @param streams null if the service has declared no outputs.
   * @param name the name of a public stream, or empty for an owner's outputs.
   */
  public static @Nullable String whyMissing(@Nullable OutputStreams streams, String name) {
    if (streams == null) {
      return "this cluster's service has no outputs";
    }
    return name.isEmpty() || streams.names.contains(name)
        ? null
        : "there is no stream '" + name + "'. The streams are " + streams.names;
  }

  /** Returns the names of the public streams. */
  public List<String> names() {
    return names;
  }

  /**
   * Returns the position of the last output in the output log, or 0 if there is none. Positions are
   * contiguous.
   */
  public long position() {
    return position;
  }

  /** Returns the epoch of the record being applied, or 0 if no record was applied since startup. */
  public long epoch() {
    return epoch;
  }

  /** Returns the name of the history to which these outputs belong (O11). */
  public LossEpoch lossEpoch() {
    return lossEpoch;
  }

  /** Returns the epoch of a stream's last output, or 0 if there is none. */
  public long lastEpoch(long streamId) {
    return rowOf(streamId)[EPOCH];
  }

  /** Returns the number of a stream's last output, or 0 if there is none. */
  public long lastNumber(long streamId) {
    return rowOf(streamId)[NUMBER];
  }

  /** Returns the log position of a stream's last output, or 0 if there is none. */
  public long lastPosition(long streamId) {
    return rowOf(streamId)[POSITION];
  }

  /** Returns the ids of the streams that have outputs, in ascending order. */
  long[] idsSorted() {
    LongStream declared = LongStream.range(-publicRows.length, 0).filter(id -> lastNumber(id) > 0);
    return LongStream.concat(declared, LongStream.of(owners.sortedKeys())).sorted().toArray();
  }

  Stream stream(long streamId) {
    long[] row = rowOf(streamId);
    return new Stream(row[NUMBER], row[EPOCH], row[POSITION], row[MARK]);
  }

  void clear() {
    owners.clear();
    for (long[] row : publicRows) {
      Arrays.fill(row, 0);
    }
    position = 0;
  }

  /** Restores a stream from a snapshot. */
  void restore(long streamId, Stream stream) {
    long[] row = rowOf(streamId);
    row[NUMBER] = stream.number();
    row[EPOCH] = stream.epoch();
    row[POSITION] = stream.position();
    row[MARK] = stream.mark();
    store(streamId, row);
    position = Math.max(position, stream.position());
  }
}
