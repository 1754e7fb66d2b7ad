package io.hotpair.engine.internal.storage;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.internal.adapter.MembershipKeeper;
import io.hotpair.engine.internal.host.StorageIdentityReader;
import io.hotpair.engine.internal.launch.ReplicaSettings;
import io.hotpair.engine.internal.wire.SpeaksFrame;
import io.hotpair.engine.kernel.model.NodeDetails;
import io.hotpair.engine.kernel.model.Position;
import io.hotpair.engine.kernel.model.RegistrationRequest;
import io.hotpair.engine.kernel.model.StorageIdentity;
import io.hotpair.engine.kernel.model.Timeline;
import io.hotpair.journal.directory.Membership;
import io.hotpair.journal.writer.ChronicleJournal;
import io.hotpair.transport.channel.Topology;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/** Maintains the membership file in a replica's directory (I2). */
public final class NodeDirectory implements MembershipKeeper.Store {

  private final Membership membership;
  private final ChronicleJournal journal;
  private volatile long lockInode;

  public NodeDirectory(Path directory, ChronicleJournal journal) {
    membership = Membership.open(directory);
    this.journal = journal;
  }

  /**
   * Returns the request with which this process registers with the watchdog. The request identifies
   * the host, the directory and the journal.
   */
  public RegistrationRequest registrationRequest(ReplicaSettings settings, Path systemRoot) {
    Topology topology = settings.host.topology();
    String address =
        topology.mode() == Topology.Mode.UNICAST
            ? topology.host(settings.nodeId)
            : settings.all.get(Setting.INTERFACE);
    boolean isSingle = settings.all.getBoolean(Setting.VOLUME_SINGLE);
    StorageIdentity storage =
        StorageIdentityReader.read(
            systemRoot, journal.lockFile(), address, membership.volumeId(), isSingle);
    return new RegistrationRequest(
        settings.nodeId,
        ThreadLocalRandom.current().nextLong(),
        System.nanoTime(),
        0,
        membership.clusterId(),
        membership.registerId(),
        journal.incarnation(),
        membership.version(),
        new Position(journal.epochs().lastEpoch(), journal.lastSequence()),
        settings.pipeline.configuration(),
        SpeaksFrame.OWN,
        journal.hasLostWrites() ? storage.withLostWrites() : storage,
        settings.isObserver,
        Timeline.ROOT,
        NodeDetails.NONE);
  }

  /** Notes the inode of the lock file, which is new if something has deleted the file. */
  void readLockAgain() {
    lockInode = StorageIdentityReader.inodeOf(journal.lockFile());
  }

  @Override
  public long lockInode() {
    return lockInode;
  }

  /** See {@link Membership#rewriteDeleted}. */
  boolean rewriteDeleted() {
    return membership.rewriteDeleted();
  }

  @Override
  public long clusterId() {
    return membership.clusterId();
  }

  @Override
  public long registerId() {
    return membership.registerId();
  }

  @Override
  public long version() {
    return membership.version();
  }

  @Override
  public void keep(long clusterId, long registerId, long version) {
    membership.keep(clusterId, registerId, version);
  }

  @Override
  public List<Long> complete() {
    return membership.complete();
  }

  @Override
  public void keepComplete(List<Long> incarnations) {
    membership.keepComplete(incarnations);
  }
}
