package io.hotpair.engine.lab.simulator.cluster;

import io.hotpair.engine.internal.snapshot.Disk;
import io.hotpair.engine.internal.snapshot.Heap;
import io.hotpair.engine.internal.snapshot.Pacer;
import io.hotpair.engine.internal.storage.StoragePort;
import io.hotpair.engine.lab.simulator.base.CrashPoints;
import io.hotpair.engine.lab.simulator.storage.SimDisk;
import io.hotpair.engine.lab.simulator.storage.SimJournal;
import io.hotpair.journal.directory.SetAside;
import io.hotpair.journal.writer.SegmentedJournal;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.agrona.concurrent.EpochClock;
import org.agrona.concurrent.NanoClock;

/** The {@link StoragePort} of a directory outside the run, without faults and without a peer. */
record FaultlessStorage(SimDisk directory) implements StoragePort {
  private static final long SEGMENT_BYTES = 1 << 20;

  private record Fsyncs(SimDisk log) implements SimJournal.Hooks {
    @Override
    public boolean isForcedInBackground() {
      return true;
    }

    @Override
    public void force() {
      log.force();
    }

    @Override
    public boolean fails() {
      return false;
    }
  }

  @Override
  public Disk disk() {
    return directory.inspect();
  }

  @Override
  public String build() {
    return "none";
  }

  @Override
  public Heap heap() {
    return SimStorage.HEAP;
  }

  @Override
  public NanoClock clock() {
    return () -> 0;
  }

  @Override
  public EpochClock wallClock() {
    return () -> 0;
  }

  @Override
  public Pacer pacer(int percent) {
    return Pacer.none();
  }

  @Override
  public SegmentedJournal openJournal() {
    return open(directory);
  }

  @Override
  public SegmentedJournal openOutputLog(Path path) {
    return open(directory.log(path));
  }

  private static SegmentedJournal open(SimDisk log) {
    return new SimJournal(log, new CrashPoints(), SEGMENT_BYTES, new Fsyncs(log));
  }

  @Override
  public Path setAside(Path path, List<String> besides) {
    directory.log(path).setAside(besides);
    return path.resolve(SetAside.DIRECTORY_NAME);
  }

  @Override
  public Path copyAside(List<String> besides) {
    throw new IllegalStateException("only a running node leaves its history");
  }

  @Override
  public Optional<Path> setAsideIfPeerServes(List<String> besides) {
    return Optional.empty();
  }
}
