package io.hotpair.engine.internal.storage;

import io.hotpair.engine.internal.snapshot.Disk;
import io.hotpair.engine.internal.snapshot.Heap;
import io.hotpair.engine.internal.snapshot.Pacer;
import io.hotpair.engine.kernel.model.Position;
import io.hotpair.journal.writer.SegmentedJournal;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.agrona.concurrent.EpochClock;
import org.agrona.concurrent.NanoClock;

/**
 * What a node's storage needs from its host. All decisions about snapshots, retention and repair
 * are made above this port, so the simulator runs them too.
 */
public interface StoragePort {
  Disk disk();

  Heap heap();

  NanoClock clock();

  EpochClock wallClock();

  /** Returns a monotonic clock that runs at the rate of {@link #wallClock}. */
  default NanoClock ageClock() {
    return clock();
  }

  /** Returns a word that identifies the service's build. This may read the service's jar. */
  String build();

  /** Creates the pacer that limits the snapshot thread to a share of one core. */
  Pacer pacer(int percent);

  /** Opens or creates the journal. A scheduled {@link #setAside} takes effect first. */
  SegmentedJournal openJournal();

  /** Opens or creates a log of outputs. A scheduled {@link #setAside} takes effect first. */
  SegmentedJournal openOutputLog(Path directory);

  /**
   * Schedules an open journal or log to be set aside when it is next opened.
   *
   * @param besides the other entries of its directory that go with it
   * @return the directory in which the files will be kept
   */
  Path setAside(Path directory, List<String> besides);

  /** Like {@link #setAside} for the open journal, but the files will also stay where they are. */
  Path copyAside(List<String> besides);

  /** Returns the last record of the longest journal that was set aside, or the start. */
  default Position longestSetAside() {
    return Position.START;
  }

  /**
   * Like {@link #setAside} for the closed journal, but only if the cluster is found to serve
   * without this node. The search can take seconds.
   */
  Optional<Path> setAsideIfPeerServes(List<String> besides);
}
