package io.hotpair.engine.internal.snapshot;

import io.hotpair.engine.kernel.model.RuleVersions;
import io.hotpair.engine.kernel.model.RulesFeature;
import io.hotpair.engine.kernel.state.HostFailure;
import io.hotpair.engine.kernel.state.ReplicatedState;
import io.hotpair.engine.kernel.state.SnapshotException;
import io.hotpair.engine.kernel.state.SnapshotHeader;
import io.hotpair.engine.kernel.state.StateSnapshot;
import io.hotpair.engine.service.SnapshotInput;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;

/**
 * A snapshot file whose frames have all been verified. The state is not kept in memory: restoring
 * it reads the file again. Immutable and thread-safe.
 */
public final class SnapshotFile implements StateSnapshot {
  private final Disk disk;
  private final Path path;
  private final long length;
  private final SnapshotHeader header;
  private final SnapshotPositions positions;

  private SnapshotFile(
      Disk disk, Path path, long length, SnapshotHeader header, SnapshotPositions positions) {
    this.disk = disk;
    this.path = path;
    this.length = length;
    this.header = header;
    this.positions = positions;
  }

  /** Returns a copy of this object that refers to the file's new path. */
  SnapshotFile movedTo(Path target) {
    return new SnapshotFile(disk, target, length, header, positions);
  }

  /**
   * Reads and verifies an entire snapshot file.
   *
   * @throws SnapshotException if the file is corrupt or has a newer format; the message names the
   *     file and any corrupt offset
   * @throws UncheckedIOException if reading fails or the thread is interrupted; the file may still
   *     be intact
   */
  public static SnapshotFile verify(Path path, Pacer pacer) {
    return verify(LocalDisk.INSTANCE, path, pacer);
  }

  /** Like {@link #verify(Path, Pacer)}, on the given disk. */
  public static SnapshotFile verify(Disk disk, Path path, Pacer pacer) {
    try (FrameReader reader = new FrameReader(disk, path)) {
      return verify(disk, path, reader, pacer);
    } catch (IOException e) {
      throw new UncheckedIOException("snapshot " + path + " cannot be read: " + e, e);
    }
  }

  /**
   * Verifies a snapshot file. If the file is corrupt, passes the path and the reason to {@code
   * onSkipped} and returns null.
   *
   * @throws NewerSnapshotException if the file has a newer format
   */
  public static SnapshotFile verifyOrSkip(Path path, BiConsumer<Path, String> onSkipped) {
    return verifyOrSkip(LocalDisk.INSTANCE, path, onSkipped);
  }

  static SnapshotFile verifyOrSkip(Disk disk, Path path, BiConsumer<Path, String> onSkipped) {
    try {
      return verify(disk, path, Pacer.none());
    } catch (NewerSnapshotException e) {
      throw e;
    } catch (SnapshotException e) {
      onSkipped.accept(path, e.getMessage());
      return null;
    }
  }

  private static SnapshotFile verify(Disk disk, Path path, FrameReader reader, Pacer pacer)
      throws IOException {
    HeaderCodec codec = new HeaderCodec();
    if (reader.next() != FrameKind.HEADER) {
      throw reader.damaged("its first frame is not that of a snapshot");
    }
    try {
      SnapshotHeader header = codec.readHeader(reader);
      SnapshotPositions positions = new SnapshotPositions(null);
      int kind = reader.next();
      while (kind == FrameKind.STATE) {
        positions.onFrame(reader);
        pacer.onWork();
        kind = reader.next();
      }
      if (kind != FrameKind.END) {
        throw reader.damaged("its end is missing");
      }
      codec.checkEnd(reader);
      if (reader.next() != 0) {
        throw reader.damaged("there is data after its end");
      }
      return new SnapshotFile(disk, path, disk.length(path), header, positions);
    } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
      throw reader.damaged(e.getMessage(), e);
    }
  }

  /**
   * Checks that the snapshot belongs to the given cluster and service.
   *
   * @throws SnapshotException if it belongs to another cluster or service
   */
  public void requireOf(String cluster, String service) {
    require("cluster", header.cluster(), cluster, "");
    require("service", header.service(), service, ". " + SnapshotHeader.OTHER_SERVICE_REMEDY);
  }

  private void require(String what, String found, String wanted, String remedy) {
    if (!found.equals(wanted)) {
      throw new SnapshotException(
          "snapshot "
              + path
              + " belongs to "
              + what
              + " '"
              + found
              + "', not to '"
              + wanted
              + "'"
              + remedy);
    }
  }

  @Override
  public void restore(ReplicatedState state) {
    restore(state, Pacer.none());
  }

  /**
   * Replaces all of {@code state} with the snapshot's state. If this method throws, {@code state}
   * must not be used.
   *
   * @throws SnapshotException if the service rejects the snapshot, or the restored state has the
   *     wrong digest
   */
  public void restore(ReplicatedState state, Pacer pacer) {
    try (FrameReader reader = new FrameReader(disk, path)) {
      reader.next();
      HostFailure failure = new HostFailure();
      state.restoringAt(header.timestampNs());
      try {
        state.readSnapshot(input(reader, pacer, failure));
      } finally {
        failure.rethrow();
      }
    } catch (IOException e) {
      throw new SnapshotException("snapshot " + path + " cannot be read: " + e, e);
    } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
      throw new RejectedSnapshotException(
          path,
          "is intact, but the service rejects it: "
              + SnapshotException.textOf(e)
              + ". Run the build that wrote it, or delete it if the journal still has all records",
          e);
    }
    if (state.digest() != header.digest()) {
      throw new RejectedSnapshotException(
          path,
          "restores to the digest "
              + Long.toHexString(state.digest())
              + " instead of "
              + Long.toHexString(header.digest())
              + ": the service does not restore what it wrote, or readSnapshot keeps part of the"
              + " instance's earlier state. Fix the service, or delete the"
              + " snapshot if the journal still has all records",
          null);
    }
  }

  /**
   * Reads only the frames that the state asks for, and checks no digest. With a service that reads
   * nothing, this yields the sessions without a pass over the whole file.
   *
   * @throws SnapshotException if those frames cannot be read
   */
  public static SnapshotHeader readInto(ReplicatedState state, Path path) {
    try (FrameReader reader = new FrameReader(LocalDisk.INSTANCE, path)) {
      if (reader.next() != FrameKind.HEADER) {
        throw reader.damaged("its first frame is not that of a snapshot");
      }
      SnapshotHeader header = new HeaderCodec().readHeader(reader);
      state.readSnapshot(input(reader, Pacer.none(), new HostFailure()));
      return header;
    } catch (IOException | IllegalArgumentException | IndexOutOfBoundsException e) {
      throw new SnapshotException("snapshot " + path + " cannot be read: " + e, e);
    }
  }

  private static SnapshotInput input(FrameReader reader, Pacer pacer, HostFailure failure) {
    return handler -> {
      failure.rethrow();
      try {
        if (next(reader) != FrameKind.STATE) {
          return false; // no progress: a service may poll for ever for a missing end marker
        }
        pacer.onWork();
      } catch (RuntimeException | Error e) {
        failure.record(e);
        throw e;
      }
      handler.frame(reader.buffer(), reader.offset(), reader.length());
      return true;
    };
  }

  private static int next(FrameReader reader) {
    try {
      return reader.next();
    } catch (IOException e) {
      throw new SnapshotException("a snapshot cannot be read: " + e, e);
    }
  }

  /**
   * Returns whether a release that stored skips only in snapshots may have written this snapshot.
   */
  boolean mayHideSkips() {
    return !RulesFeature.SKIPS_ARE_STORED.isIn(rules());
  }

  /**
   * Returns whether an earlier release may have written this snapshot to skip its last record.
   * Restore the snapshot then, instead of applying the record. Merely skipping the record would be
   * wrong, because an applied operation can lead to the same digest.
   *
   * @param before the state before the snapshot's last record
   */
  public boolean replacesLastRecord(ReplicatedState before) {
    return mayHideSkips() && before.digestIfSkipped(sequence()) == header.digest();
  }

  public Path path() {
    return path;
  }

  public long length() {
    return length;
  }

  @Override
  public SnapshotHeader header() {
    return header;
  }

  /** Returns the sequence number of the last record in the snapshot. */
  public long sequence() {
    return header.sequence();
  }

  @Override
  public void forEachSession(SessionVisitor visitor) {
    for (int i = 0; i < positions.ids.size(); i++) {
      visitor.onSession(positions.ids.getLong(i), positions.lasts.getLong(i));
    }
  }

  @Override
  public void forEachLink(LinkVisitor visitor) {
    positions.forEachLink(visitor);
  }

  @Override
  public void forEachClosedSession(LongConsumer visitor) {
    for (int i = 0; i < positions.closed.size(); i++) {
      visitor.accept(positions.closed.getLong(i));
    }
  }

  @Override
  public RuleVersions rules() {
    return positions.rules();
  }

  @Override
  public long outputs() {
    return positions.outputs;
  }
}
