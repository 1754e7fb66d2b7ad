package io.hotpair.engine.replica;

import io.hotpair.engine.internal.counters.NodeCounters;
import io.hotpair.engine.internal.node.Node;
import io.hotpair.engine.internal.protocol.NodeRole;
import io.hotpair.engine.internal.snapshot.FileSnapshotDepot;
import io.hotpair.engine.internal.snapshot.JournalSource;
import io.hotpair.engine.internal.snapshot.Pacer;
import io.hotpair.engine.internal.snapshot.Retention;
import io.hotpair.engine.internal.snapshot.SnapshotDepot;
import io.hotpair.engine.internal.snapshot.SnapshotEvents;
import io.hotpair.engine.internal.snapshot.SnapshotException;
import io.hotpair.engine.internal.snapshot.SnapshotFile;
import io.hotpair.engine.internal.snapshot.SnapshotHeader;
import io.hotpair.engine.internal.snapshot.SnapshotKeeper;
import io.hotpair.engine.internal.snapshot.SnapshotRecovery;
import io.hotpair.engine.internal.snapshot.SnapshotStore;
import io.hotpair.engine.internal.snapshot.Snapshotter;
import io.hotpair.journal.ChronicleJournal;
import io.hotpair.journal.JournalException;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemNanoClock;

/** All that a replica has of snapshots, put together. Built by the launching thread. */
final class NodeSnapshots implements AutoCloseable {
  private final ReplicaContext context;
  private final ChronicleJournal journal;
  private final SnapshotSettings settings;
  private final SnapshotStore store;
  private final SnapshotEvents events;
  private final AtomicLong newest = new AtomicLong();
  private final NanoClock clock = SystemNanoClock.INSTANCE;
  private final Pacer pacer;
  private final FileSnapshotDepot depot;
  private volatile SnapshotAgent agent;
  private volatile DiskWatch disk;

  NodeSnapshots(ReplicaContext context, ChronicleJournal journal) {
    this.context = context;
    this.journal = journal;
    settings = context.snapshotSettings();
    store = new SnapshotStore(context.directory());
    store.prepare();
    events = new LoggedSnapshotEvents(context.eventLog(), newest);
    store.list().stream().findFirst().ifPresent(entry -> newest.set(entry.sequence()));
    pacer = new Pacer(settings.cpuPercent(), clock);
    depot =
        new FileSnapshotDepot(
            store, context.clusterName(), service(), settings.shortcutRecords(), pacer, events);
  }

  private String service() {
    return context.service().name();
  }

  SnapshotDepot depot() {
    return depot;
  }

  /** The snapshot to start from, or null. */
  SnapshotFile newest() {
    return new SnapshotRecovery(store, context.clusterName(), service(), events::onSkipped)
        .find(journal.firstSequence(), journal.epochs());
  }

  /** The work of the snapshots' thread. */
  SnapshotAgent agent(Node node, FailureLatch failure) {
    SnapshotKeeper keeper = context.serviceFactory() == null ? null : keeper(node);
    agent = new SnapshotAgent(depot, keeper, failure, clock);
    return agent;
  }

  /** The work of the thread that looks after disk and journal. */
  UpkeepAgent upkeep(Node node, FailureLatch failure) {
    disk =
        new DiskWatch(
            context.directory(), settings.diskLowBytes(), node.sharedRole(), context.eventLog());
    RulesWord word = new RulesWord(context.directory(), node, context.eventLog());
    return new UpkeepAgent(journal, disk, word, failure);
  }

  private SnapshotKeeper keeper(Node node) {
    JournalSource source = new LiveJournal(journal, node);
    Snapshotter snapshotter =
        new Snapshotter(
            store,
            source,
            context.serviceFactory(),
            context.clusterName(),
            context.pipelineSettings().terms().sessionWindow(),
            pacer,
            clock);
    Retention retention =
        new Retention(store, journal, settings.keep(), () -> heldFrom(node), pacer, events);
    return new SnapshotKeeper(
        store,
        snapshotter,
        source,
        retention,
        settings.schedule(),
        context.pipelineSettings().terms().digestInterval(),
        journal::appendedBytes,
        () -> factor(node.sharedRole().role()),
        events,
        clock);
  }

  private long heldFrom(Node node) {
    if (settings.policy() == RetentionPolicy.KEEP) {
      return Retention.KEEP_ALL;
    }
    return Math.max(node.heldFrom(), journal.lastSequence() - settings.holdRecords());
  }

  private int factor(NodeRole role) {
    return switch (role) {
      case HOT, OBSERVER -> 1;
      case PRIMARY -> settings.primaryFactor();
      case RECOVERING, CATCHING_UP -> 0;
    };
  }

  /** Shows what is on the disk. Sequencing thread. */
  void show(NodeCounters counters) {
    DiskWatch watch = disk;
    if (watch != null) {
      counters.storage(journal.firstSequence(), newest.get(), watch.freeBytes(), watch.isLow());
    }
  }

  /** A snapshot from the primary is in place. Any thread. */
  void onInstalled(long sequence) {
    newest.accumulateAndGet(sequence, Math::max);
    SnapshotAgent running = agent;
    if (running != null) {
      running.onInstalled(sequence);
    }
  }

  /**
   * Leaves a snapshot of the live state, if the next start would replay for long without. The node
   * ends in order: no thread touches the state any more, and it is whole.
   */
  void takeLast(Node node) {
    long sequence = node.applied();
    boolean isDue =
        context.serviceFactory() != null
            && settings.schedule().isReplayLong(sequence - newest.get(), store.newest());
    if (!isDue) {
      return;
    }
    // Java closes a file under a thread that is interrupted, as those that end things are.
    boolean isInterrupted = Thread.interrupted();
    try {
      long startNs = clock.nanoTime();
      journal.forceUpTo(sequence);
      node.outputs().force();
      SnapshotHeader header = node.snapshotHeader(context.clusterName());
      long bytes = store.write(header, node.replicated(), Pacer.none());
      long writeNs = clock.nanoTime() - startNs;
      events.onTaken(new Snapshotter.Taken(sequence, header.epoch(), bytes, 0, 0, writeNs));
    } catch (SnapshotException | JournalException e) {
      events.onNotTaken(sequence, e.getMessage());
    } finally {
      if (isInterrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  @Override
  public void close() {
    depot.close();
  }
}
