package io.hotpair.engine.internal.storage;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.internal.launch.ReplicaPlan;
import io.hotpair.engine.internal.launch.ReplicaSettings;
import io.hotpair.engine.internal.snapshot.Disk;
import io.hotpair.engine.internal.snapshot.Heap;
import io.hotpair.engine.internal.snapshot.JvmHeap;
import io.hotpair.engine.internal.snapshot.LocalDisk;
import io.hotpair.engine.internal.snapshot.Pacer;
import io.hotpair.engine.internal.status.ServiceBuild;
import io.hotpair.engine.kernel.model.Position;
import io.hotpair.journal.directory.SetAside;
import io.hotpair.journal.directory.SetAsideEnd;
import io.hotpair.journal.writer.ChronicleJournal;
import io.hotpair.journal.writer.SegmentedJournal;
import io.hotpair.transport.driver.MediaDriverLauncher;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.agrona.concurrent.EpochClock;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemNanoClock;

/** The storage of a real node: Chronicle journals and files on the local disk. */
public final class LocalStorage implements StoragePort {
  private final ReplicaPlan plan;
  private final ReplicaSettings settings;
  private final Supplier<MediaDriverLauncher> driver;
  private ChronicleJournal journal;
  private String build;

  /** The driver is asked for only if a repair needs the network. */
  public LocalStorage(ReplicaPlan plan, Supplier<MediaDriverLauncher> driver) {
    this.driver = driver;
    this.plan = plan;
    settings = plan.settings();
  }

  @Override
  public Disk disk() {
    return LocalDisk.INSTANCE;
  }

  @Override
  public Heap heap() {
    return JvmHeap.INSTANCE;
  }

  @Override
  public NanoClock clock() {
    return SystemNanoClock.INSTANCE;
  }

  @Override
  public String build() {
    if (build == null) {
      build = ServiceBuild.fingerprint(plan.application().service().getClass());
    }
    return build;
  }

  @Override
  public Pacer pacer(int percent) {
    return new Pacer(percent, clock());
  }

  @Override
  public EpochClock wallClock() {
    return System::currentTimeMillis;
  }

  @Override
  public SegmentedJournal openJournal() {
    journal =
        ChronicleJournal.open(
            settings
                .journalIn(settings.directory)
                .blockBytes(plan.profile().journalBlockBytes())
                .segmentMaxRecords(settings.all.getLong(Setting.JOURNAL_SEGMENT_RECORDS))
                .archiveDirectory(settings.snapshots.archive()));
    return journal;
  }

  /** Returns the journal that was opened last. */
  public ChronicleJournal journal() {
    return journal;
  }

  @Override
  public SegmentedJournal openOutputLog(Path directory) {
    return ChronicleJournal.open(
        OutputLimits.of(settings.all).configure(settings.journalIn(directory)));
  }

  @Override
  public Path setAside(Path directory, List<String> besides) {
    return SetAside.order(directory, besides);
  }

  @Override
  public Path copyAside(List<String> besides) {
    return SetAside.orderCopy(settings.directory, besides);
  }

  @Override
  public Position longestSetAside() {
    SetAsideEnd end = SetAsideEnd.longestIn(settings.directory);
    return new Position(end.epoch(), end.sequence());
  }

  @Override
  public Optional<Path> setAsideIfPeerServes(List<String> besides) {
    return SetAside.orderIf(
        settings.directory,
        settings.clusterName,
        settings.nodeId,
        besides,
        () -> new PeerSearch(plan, driver.get()).isPeerServing());
  }
}
