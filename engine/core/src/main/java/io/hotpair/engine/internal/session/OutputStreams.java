package io.hotpair.engine.internal.session;

import io.hotpair.engine.service.Outputs;
import io.hotpair.journal.RecordLayout;
import io.hotpair.journal.RecordWriter;
import io.hotpair.journal.sbe.OutputEncoder;
import io.hotpair.journal.sbe.RecordKind;
import java.util.List;
import java.util.regex.Pattern;
import org.agrona.MutableDirectBuffer;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Numbers what a service says unasked, and makes it a record of the output log. How far each stream
 * is belongs to the replicated state, so every node gives an output the same number and the same
 * bytes. Apply thread only; allocates only for a stream's first output.
 */
public final class OutputStreams implements Outputs {
  /** The first number of each so many is a short cut for who looks for an old one. */
  public static final int MARK_INTERVAL = 1024;

  private static final int SAID_OFFSET = RecordLayout.PAYLOAD_OFFSET + OutputEncoder.BLOCK_LENGTH;

  /** Longest record of an output log, in bytes. */
  public static final int MAX_RECORD_LENGTH = SAID_OFFSET + MAX_LENGTH;

  private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9.-]{0,63}");

  /** How far a stream is. */
  static final class Stream {
    long number;
    long epoch;
    long position;
    long mark;
  }

  private final List<String> names;
  private final AnswerOutput output;
  private final OutputDigest digest;
  private final Long2ObjectHashMap<Stream> streams = new Long2ObjectHashMap<>();
  private final UnsafeBuffer record = new UnsafeBuffer(new byte[MAX_RECORD_LENGTH]);
  private final UnsafeBuffer said = new UnsafeBuffer(record, SAID_OFFSET, MAX_LENGTH);
  private final RecordWriter writer = new RecordWriter();
  private final OutputEncoder encoder = new OutputEncoder();
  private boolean isCarried;
  private long position;
  private long epoch;
  private long madeBy;
  private long timestampNs;

  OutputStreams(AnswerOutput output, OutputDigest digest, String... names) {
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

  /** From here on what is said counts: all nodes can do it. */
  void carry(boolean isPossible) {
    isCarried = isPossible;
  }

  /** What is said from now on is said by this record. */
  void at(long recordEpoch, long sequence, long recordTimestampNs) {
    epoch = recordEpoch;
    madeBy = sequence;
    timestampNs = recordTimestampNs;
  }

  @Override
  public MutableDirectBuffer buffer() {
    return said;
  }

  @Override
  public long toOwner(long owner, int length) {
    if (owner < 0) {
      throw new IllegalArgumentException("owner " + owner + " must not be negative");
    }
    return say(owner, length);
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
    return say(-stream, length);
  }

  private long say(long streamId, int length) {
    if (length < 0 || length > MAX_LENGTH) {
      throw new IllegalArgumentException(
          "the output has "
              + length
              + " bytes, but must have 0 to "
              + MAX_LENGTH
              + ". Publish it in parts");
    }
    if (!isCarried) {
      return 0;
    }
    Stream stream = streams.get(streamId);
    if (stream == null) {
      stream = new Stream();
      streams.put(streamId, stream);
    }
    position++;
    long number = stream.number + 1;
    int payloadLength = OutputEncoder.BLOCK_LENGTH + length;
    writer.encode(record, 0, RecordKind.OUTPUT, streamId, number, payloadLength);
    encoder
        .wrap(record, RecordLayout.PAYLOAD_OFFSET)
        .madeBy(madeBy)
        .previousEpoch(stream.epoch)
        .previous(stream.position)
        .mark(stream.mark);
    writer.stamp(epoch, position, timestampNs).seal();
    stream.number = number;
    stream.epoch = epoch;
    stream.position = position;
    if (number % MARK_INTERVAL == 0) {
      stream.mark = position;
    }
    digest.add(record, writer.length());
    output.onOutput(record, writer.length());
    return number;
  }

  /** Names of the public streams. */
  public List<String> names() {
    return names;
  }

  /**
   * Where the last output is in the output log, whose positions are contiguous; 0 if there is none.
   */
  public long position() {
    return position;
  }

  /** Epoch of what is applied now; 0 if nothing was applied since the start. */
  public long epoch() {
    return epoch;
  }

  /** Epoch of the last output; 0 if there is none. */
  public long lastEpoch() {
    long last = 0;
    for (Stream stream : streams.values()) {
      last = Math.max(last, stream.epoch);
    }
    return last;
  }

  /** Epoch of the last output of a stream; 0 if there is none. */
  public long lastEpoch(long streamId) {
    Stream stream = streams.get(streamId);
    return stream == null ? 0 : stream.epoch;
  }

  /** The last number of a stream; 0 if there is none. */
  public long lastNumber(long streamId) {
    Stream stream = streams.get(streamId);
    return stream == null ? 0 : stream.number;
  }

  /** Where the last output of a stream is in the output log; 0 if there is none. */
  public long lastPosition(long streamId) {
    Stream stream = streams.get(streamId);
    return stream == null ? 0 : stream.position;
  }

  /** Ids of the streams that have outputs, in ascending order. */
  long[] idsSorted() {
    return streams.keySet().stream().mapToLong(Long::longValue).sorted().toArray();
  }

  Stream stream(long streamId) {
    return streams.get(streamId);
  }

  void clear() {
    streams.clear();
    position = 0;
  }

  /** A stream out of a snapshot. */
  void restore(long streamId, Stream stream) {
    streams.put(streamId, stream);
    position = Math.max(position, stream.position);
  }
}
