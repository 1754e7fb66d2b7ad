package io.hotpair.engine.lab.simulator.storage;

import io.hotpair.engine.kernel.model.RuleVersions;
import io.hotpair.engine.kernel.node.ports.SnapshotTransfers;
import io.hotpair.engine.kernel.state.ReplicatedState;
import io.hotpair.engine.kernel.state.Session;
import io.hotpair.engine.kernel.state.SnapshotHeader;
import io.hotpair.engine.kernel.state.StateSnapshot;
import io.hotpair.engine.lab.simulator.base.Mix;
import io.hotpair.engine.lab.simulator.base.Violation;
import io.hotpair.engine.lab.simulator.service.CombinedService;
import io.hotpair.engine.service.SnapshotOutput;
import io.hotpair.journal.record.EpochTable;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.collections.LongArrayList;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A complete snapshot: the bytes of its file and the decoded metadata. Equal states produce equal
 * bytes. Immutable.
 */
public final class SimSnapshot implements StateSnapshot, SnapshotTransfers.Served {
  private static final String NAME = "simulated";

  private final byte[] file;
  private final SnapshotHeader header;
  private final Map<Long, Long> sessions = new TreeMap<>();
  private final LongArrayList closed = new LongArrayList();
  private final RuleVersions rules;
  private final long outputs;
  private final int framesAt;

  private SimSnapshot(byte[] file) {
    this.file = file;
    ByteBuffer in = ByteBuffer.wrap(file).order(ByteOrder.nativeOrder());
    long sequence = in.getLong();
    long timestampNs = in.getLong();
    long digest = in.getLong();
    EpochTable epochs = new EpochTable();
    for (long left = in.getLong(); left > 0; left--) {
      epochs.restore(in.getLong(), in.getLong());
    }
    epochs.restoreEnd(sequence);
    header =
        new SnapshotHeader(NAME, NAME, sequence, epochs.lastEpoch(), timestampNs, digest, epochs);
    for (long left = in.getLong(); left > 0; left--) {
      sessions.put(in.getLong(), in.getLong());
    }
    for (long left = in.getLong(); left > 0; left--) {
      closed.addLong(in.getLong());
    }
    rules = new RuleVersions((int) in.getLong(), (int) in.getLong());
    outputs = in.getLong();
    framesAt = in.position();
  }

  /**
   * Takes a snapshot of a state. {@code epochs} describes the records that the state has applied.
   */
  public static SimSnapshot of(ReplicatedState state, long timestampNs, EpochTable epochs) {
    Writer writer = new Writer();
    writer.add(epochs.lastSequence());
    writer.add(timestampNs);
    writer.add(state.digest());
    writer.add(epochs.size());
    for (int i = 0; i < epochs.size(); i++) {
      writer.add(epochs.epochAt(i));
      writer.add(epochs.firstSequenceAt(i));
    }
    TreeMap<Long, Long> lasts = new TreeMap<>();
    for (Session session : state.sessions()) {
      lasts.put(session.id(), session.lastClientSequence());
    }
    writer.add(lasts.size());
    lasts.forEach(
        (id, last) -> {
          writer.add(id);
          writer.add(last);
        });
    LongArrayList over = new LongArrayList();
    state.closedSessions().forEach(over::addLong);
    writer.add(over.size());
    over.forEachOrderedLong(writer::add);
    writer.add(state.rules().hotpair());
    writer.add(state.rules().service());
    writer.add(state.outputStreams().position());
    state.writeSnapshot(writer);
    return read(writer.end());
  }

  /** Parses a snapshot file, or returns null if the file is corrupt. */
  public static SimSnapshot read(byte[] file) {
    UnsafeBuffer buffer = new UnsafeBuffer(file);
    int end = file.length - Long.BYTES;
    return end >= 0 && buffer.getLong(end) == Mix.of(0, buffer, 0, end)
        ? new SimSnapshot(file)
        : null;
  }

  private static final class Writer implements SnapshotOutput {
    private final MutableDirectBuffer buffer = new ExpandableArrayBuffer(1024);
    private int length;

    void add(long value) {
      buffer.putLong(length, value);
      length += Long.BYTES;
    }

    @Override
    public void frame(DirectBuffer frame, int offset, int frameLength) {
      add(frameLength);
      buffer.putBytes(length, frame, offset, frameLength);
      length += frameLength;
    }

    byte[] end() {
      add(Mix.of(0, buffer, 0, length));
      return Arrays.copyOf(buffer.byteArray(), length);
    }
  }

  @Override
  public SnapshotHeader header() {
    return header;
  }

  @Override
  public void forEachSession(SessionVisitor visitor) {
    sessions.forEach(visitor::onSession);
  }

  @Override
  public void forEachClosedSession(LongConsumer visitor) {
    closed.forEachOrderedLong(visitor);
  }

  @Override
  public RuleVersions rules() {
    return rules;
  }

  @Override
  public long outputs() {
    return outputs;
  }

  @Override
  public void restore(ReplicatedState state) {
    UnsafeBuffer buffer = new UnsafeBuffer(file);
    int[] at = {framesAt};
    state.readSnapshot(
        handler -> {
          if (at[0] == file.length - Long.BYTES) {
            return false;
          }
          int length = (int) buffer.getLong(at[0]);
          handler.frame(buffer, at[0] + Long.BYTES, length);
          at[0] += Long.BYTES + length;
          return true;
        });
    if (state.digest() != header.digest()) {
      throw new Violation(
          "snapshots-restore", "a snapshot of record " + sequence() + " gives another state");
    }
  }

  @Override
  public long sequence() {
    return header.sequence();
  }

  @Override
  public long epoch() {
    return header.epoch();
  }

  @Override
  public long length() {
    return file.length;
  }

  /** Returns the length that the file would have without a user's service. */
  public long ownLength() {
    UnsafeBuffer buffer = new UnsafeBuffer(file);
    int at = framesAt;
    while (at < file.length - Long.BYTES) {
      int length = (int) buffer.getLong(at);
      if (CombinedService.USER_PART.equals(new UnsafeBuffer(file, at + Long.BYTES, length))) {
        break;
      }
      at += Long.BYTES + length;
    }
    return (long) at + Long.BYTES;
  }

  @Override
  public int read(long position, MutableDirectBuffer target, int length) {
    target.putBytes(0, file, (int) position, length);
    return length;
  }
}
