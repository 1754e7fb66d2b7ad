package io.hotpair.engine.kernel.state;

import io.hotpair.engine.service.Outputs;
import io.hotpair.journal.record.OutputRecord;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Numbers a service's outputs. The position of each stream is part of the replicated state, so
 * every node gives an output the same number and the same bytes. This class allocates only for a
 * stream's first output. Used only on the apply thread.
 */
public final class OutputStreams implements Outputs {
  /**
   * The distance between a stream's marks. A mark is an output whose number is a multiple of this
   * value. Each output points to the previous mark, which speeds up the backward search for an old
   * output.
   */
  public static final int MARK_INTERVAL = 1024;

  /** The maximum length in bytes of a record in the output log. */
  public static final int MAX_RECORD_LENGTH = OutputRecord.PAYLOAD_OFFSET + MAX_LENGTH;

  private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9.-]{0,63}");

  // The columns of a stream's row.
  private static final int NUMBER = 0;
  private static final int EPOCH = 1;
  private static final int POSITION = 2;
  private static final int MARK = 3;

  /** A stream's last output, and the position of its last mark. */
  record Stream(long number, long epoch, long position, long mark) {}

  private final List<String> names;
  private final AnswerOutput output;
  private final OutputDigest digest;
  private final HostFailure failure;
  private final LongTable streams = new LongTable(MARK + 1);
  private final ServiceBuffer payload = ServiceBuffer.forOutputs();
  private final byte[] bytes = payload.content().byteArray();
  private final OutputRecord record = new OutputRecord();
  private boolean isEnabled;
  private long position;
  private long epoch;
  private long madeBy;
  private long timestampNs;

  OutputStreams(AnswerOutput output, OutputDigest digest, HostFailure failure, String... names) {
    this.failure = failure;
    this.output = output;
    this.digest = digest;
    this.names = List.of(names);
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
    int row = rowOf(streamId);
    position++;
    long number = streams.get(row, NUMBER) + 1;
    long mark = streams.get(row, MARK);
    record
        .at(streamId, number, position)
        .causedBy(epoch, madeBy, timestampNs)
        .after(streams.get(row, EPOCH), streams.get(row, POSITION), mark)
        .payload(bytes, 0, length);
    put(row, number, epoch, position, number % MARK_INTERVAL == 0 ? position : mark);
    digest.add(record);
    output.onOutput(record);
    return number;
  }

  private int rowOf(long streamId) {
    int row = streams.find(streamId);
    return row == LongTable.NONE ? streams.add(streamId) : row;
  }

  private void put(int row, long number, long outputEpoch, long outputPosition, long mark) {
    streams.set(row, NUMBER, number);
    streams.set(row, EPOCH, outputEpoch);
    streams.set(row, POSITION, outputPosition);
    streams.set(row, MARK, mark);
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

  /** Returns the epoch of a stream's last output, or 0 if there is none. */
  public long lastEpoch(long streamId) {
    return streams.get(streams.find(streamId), EPOCH);
  }

  /** Returns the number of a stream's last output, or 0 if there is none. */
  public long lastNumber(long streamId) {
    return streams.get(streams.find(streamId), NUMBER);
  }

  /** Returns the log position of a stream's last output, or 0 if there is none. */
  public long lastPosition(long streamId) {
    return streams.get(streams.find(streamId), POSITION);
  }

  /** Returns the ids of the streams that have outputs, in ascending order. */
  long[] idsSorted() {
    return streams.sortedKeys();
  }

  Stream stream(long streamId) {
    int row = streams.find(streamId);
    return new Stream(
        streams.get(row, NUMBER),
        streams.get(row, EPOCH),
        streams.get(row, POSITION),
        streams.get(row, MARK));
  }

  void clear() {
    streams.clear();
    position = 0;
  }

  /** Restores a stream from a snapshot. */
  void restore(long streamId, Stream stream) {
    put(rowOf(streamId), stream.number(), stream.epoch(), stream.position(), stream.mark());
    position = Math.max(position, stream.position());
  }
}
