package io.hotpair.engine.internal.storage;

import static io.hotpair.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.config.RetentionPolicy;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.events.EventLog;
import io.hotpair.engine.events.Notice;
import io.hotpair.engine.events.NoticeCode;
import io.hotpair.engine.events.Notices;
import io.hotpair.engine.internal.adapter.AdapterLog;
import io.hotpair.engine.internal.host.Host;
import io.hotpair.engine.internal.launch.LaunchProfile;
import io.hotpair.engine.internal.launch.ReplicaPlan;
import io.hotpair.engine.internal.launch.ReplicaSettings;
import io.hotpair.engine.internal.launch.SnapshotSettings;
import io.hotpair.engine.internal.snapshot.CheckedServiceFactory;
import io.hotpair.engine.internal.snapshot.Pacer;
import io.hotpair.engine.internal.snapshot.SnapshotSchedule;
import io.hotpair.engine.kernel.model.PeerMessage;
import io.hotpair.engine.kernel.model.SkipRow;
import io.hotpair.engine.kernel.node.Node;
import io.hotpair.engine.kernel.node.NodeSetup;
import io.hotpair.engine.kernel.node.Silent;
import io.hotpair.engine.kernel.node.Spy;
import io.hotpair.engine.kernel.node.membership.ProtocolSettings;
import io.hotpair.engine.kernel.node.ports.NodeClocks;
import io.hotpair.engine.kernel.node.ports.NodeEvents;
import io.hotpair.engine.kernel.node.ports.NodePorts;
import io.hotpair.engine.kernel.node.ports.NodeSettings;
import io.hotpair.engine.kernel.node.ports.PeerOutput;
import io.hotpair.engine.kernel.node.ports.StageObserver;
import io.hotpair.engine.kernel.node.ports.StageTimes;
import io.hotpair.engine.kernel.node.sessions.ClientPath;
import io.hotpair.engine.kernel.outputs.LinkHolds;
import io.hotpair.engine.kernel.state.AnswerChannel;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import io.hotpair.engine.replay.JournalMaker;
import io.hotpair.engine.replica.SummingService;
import io.hotpair.journal.directory.SetAside;
import io.hotpair.journal.writer.SegmentedJournal;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import org.agrona.CloseHelper;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.UnsafeBuffer;

/** A node on real files, without threads or a network. The test runs its duty cycles. */
final class StoredNode implements AutoCloseable {
  static final int SNAPSHOT_RECORDS = 40;

  private static final Member SELF = new Member(0, 1);

  final Path directory;
  final List<String> events = new ArrayList<>();
  final EventLog log;
  final ReplicaSettings settings;

  /** The storage's clock, which only the test advances. */
  long storageNs = 1;

  boolean isPeerServing;
  boolean hasFactory = true;

  /** Sees each call to the journal first. A result other than null replaces the call. */
  Silent.Call onJournalCall = (method, arguments) -> null;

  LocalStorage storage;
  StorageRepair repair;
  NodeStorage files;
  Node node;

  private long nowNs = 1;
  private long session;
  private long clientSequence;

  StoredNode(Path root) throws IOException {
    directory = root.resolve("node 0");
    Settings all =
        Settings.defaults()
            .with(Setting.DIR, directory)
            .with(Setting.NODE_ID, 0)
            .with(Setting.RING_SIZE, 1024)
            .with(Setting.DURABILITY, "mapped")
            .with(Setting.DISK_LOW_BYTES, 0);
    settings = new ReplicaSettings(all, Host.of(all));
    log = EventLog.open(root.resolve("events.jsonl"), "test");
  }

  /** Stops the node, and launches a build whose service adds {@code step} for each operation. */
  void launch(String build, long step) {
    stop();
    SummingService service = new SummingService(step);
    var application =
        new ReplicaPlan.Application(
            () -> service, null, StageObserver.NONE, null, List.of(), List.of());
    var threading = new ReplicaPlan.Threading(null, false, null, null);
    ReplicaPlan plan =
        new ReplicaPlan(settings, application, threading, LaunchProfile.SCRATCH, log);
    storage = new LocalStorage(plan, () -> null);
    repair = new StorageRepair(adapt(StoragePlan.of(plan), step), port(build));
    files = repair.open();
    node = newNode(service);
    files.restore(node);
    files.snapshots().enableFor(node);
    node.onRegistered(SELF.incarnation());
  }

  private StoragePlan adapt(StoragePlan plan, long step) {
    SnapshotSchedule schedule = new SnapshotSchedule(SNAPSHOT_RECORDS, 0, 0, 10, 1 << 20);
    return new StoragePlan(
        directory,
        plan.cluster(),
        plan.sessionWindow(),
        new SnapshotSettings(schedule, 1, 100, 2, RetentionPolicy.DELETE, null, 0, 0, 0, true),
        plan.outputs(),
        plan.service(),
        hasFactory ? new CheckedServiceFactory(() -> new SummingService(step)) : null,
        new AdapterLog((event, values) -> events.add(event), log.notices()),
        plan.capacities());
  }

  private StoragePort port(String build) {
    return Spy.overriding(
        StoragePort.class,
        storage,
        (method, arguments) ->
            switch (method) {
              case "build" -> build;
              case "clock" -> (NanoClock) () -> storageNs;
              case "pacer" -> Pacer.none();
              case "openJournal" ->
                  Spy.overriding(
                      SegmentedJournal.class,
                      storage.openJournal(),
                      (name, values) -> onJournalCall.with(name, values));
              case "setAsideIfPeerServes" ->
                  isPeerServing ? setAside((List<?>) arguments[0]) : null;
              default -> null;
            });
  }

  private Optional<Path> setAside(List<?> besides) {
    List<String> names = besides.stream().map(String.class::cast).toList();
    return SetAside.orderIf(directory, settings.clusterName, 0, names, () -> true);
  }

  private Node newNode(SummingService service) {
    AnswerChannel answers =
        Silent.except(
            AnswerChannel.class,
            (method, arguments) -> method.equals("send") ? AnswerChannel.Result.SENT : null);
    Map<String, Object> results =
        Map.of(
            "openAnswers",
            answers,
            "record",
            true,
            "stages",
            StageObserver.NONE,
            "stageTimes",
            StageTimes.NONE,
            "waits",
            (LongConsumer) ns -> {});
    Silent.Call stub = (method, arguments) -> results.get(method);
    return new Node(
        new NodeSettings(0, ProtocolSettings.DEFAULT.withoutSettling(), settings.pipeline),
        service,
        new NodePorts(
            storage.journal(),
            files.snapshots().transfers(),
            Silent.except(PeerOutput.class, stub),
            Silent.except(NodeEvents.class, stub),
            new NodeClocks(() -> JournalMaker.START_NS + nowNs, () -> nowNs)),
        new NodeSetup(false, List.of(), null, NodeOutputs.ports(files, LinkHolds.NONE, () -> {})));
  }

  /** Replays the journal as the only member, and opens a session. */
  void lead() {
    installViewOf(SELF);
    pass();
    session++;
    clientSequence = 0;
    receive(() -> node.ingress().sessions().onSessionOpen(session, 7, "aeron:ipc"));
  }

  /** Replays the journal as a joining replica, whose primary has the same records. */
  void join() {
    long last = files.journal().lastSequence();
    long epoch = files.journal().epochs().lastEpoch();
    installViewOf(new Member(1, 3));
    node.peerInbox()
        .on(
            new PeerMessage.AlignReply(
                1,
                SELF,
                epoch + 1,
                epoch,
                last,
                epoch,
                last,
                1,
                new SkipRow(0, 0, 0, 0, 0, 0, 0, 0)));
    node.peerInbox().onAck(1, 3, epoch + 1, last, last, nowNs);
    pass();
  }

  private void installViewOf(Member primary) {
    long epoch = files.journal().epochs().lastEpoch() + 1;
    assertTrue(node.isNewerView(0, SELF.incarnation(), epoch, nowNs));
    node.onView(new View(epoch, epoch, primary.nodeId(), List.of(primary)));
  }

  /** Applies operations, and returns the sequence of the last one. */
  long add(int count) {
    for (int i = 0; i < count; i++) {
      receive(() ->
          node.ingress()
              .operations()
              .onOffer(
                  ClientPath.DIRECT,
                  session,
                  ++clientSequence,
                  new UnsafeBuffer(new byte[1]),
                  0,
                  1));
    }
    return node.applied();
  }

  private void receive(Runnable message) {
    node.intake()
        .poll(
            limit -> {
              message.run();
              return 1;
            },
            1);
    pass();
  }

  /** Becomes the only member, and serves before it has applied any record. */
  void leadWithoutApplying() {
    installViewOf(SELF);
    await("the node serves", () -> node.onDuty(nowNs), node.sharedRole()::isAnswering);
  }

  private void pass() {
    for (int i = 0; i < 4; i++) {
      nowNs += 50_000;
      node.onDuty(nowNs);
      node.apply();
    }
  }

  /** Does the snapshot thread's work that is due, and returns the newest snapshot's sequence. */
  long runSnapshots() {
    storageNs += TimeUnit.SECONDS.toNanos(1);
    while (files.snapshots().doWork() > 0) {
      node.apply();
    }
    return files.snapshots().newest();
  }

  /** Returns the current notices, including those that are still in their grace period. */
  List<Notice> notices() {
    log.notices().tell(System.nanoTime() + Notices.SETTLING_NS);
    return log.notices().current();
  }

  List<NoticeCode> noticeCodes() {
    return notices().stream().map(Notice::code).toList();
  }

  private void stop() {
    CloseHelper.closeAll(node, files);
    node = null;
    files = null;
  }

  @Override
  public void close() {
    stop();
    log.close();
  }
}
