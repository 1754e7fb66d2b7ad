package io.hotpair.engine.lab.simulator;

import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Classes that {@link MutationTest} mutates, and the unit tests that guard them.
 *
 * @param classes globs of class names.
 * @param tests globs of the names of test classes.
 */
record MutationArea(String name, List<String> classes, List<String> tests) {
  private static final String ENGINE = "io.hotpair.engine.";
  private static final String JOURNAL = "io.hotpair.journal.";
  private static final String TRANSPORT = "io.hotpair.transport.";

  /** Tests that start a cluster are left out: a mutant makes them wait for minutes. */
  private static final List<String> STORAGE_TESTS =
      inEngine(
          "internal.storage.*Test",
          "internal.snapshot.DamagedStorageTest",
          "internal.snapshot.RetentionTest",
          "internal.snapshot.FileSnapshotTransfersTest",
          "internal.snapshot.IncomingSnapshotTest",
          "internal.snapshot.SnapshotFailureTest",
          "internal.snapshot.SnapshotFileTest",
          "internal.snapshot.SnapshotProofTest",
          "internal.snapshot.Proof*Test",
          "internal.snapshot.FrameWriterTest",
          "internal.snapshot.StoredSkipTest",
          "kernel.node.catchup.SnapshotReceiverTest",
          "kernel.node.membership.Repair*Test",
          "kernel.outputs.CopiedOutputsTest",
          "kernel.outputs.OutputLogTest");

  private static final List<String> LINK_TESTS =
      inEngine("*.Link*Test", "kernel.outputs.OutputSenderTest");

  static final List<MutationArea> ALL =
      List.of(
          new MutationArea(
              "retention",
              inEngine(
                  "internal.snapshot.Retention",
                  "internal.storage.OutputRetention",
                  "internal.storage.RetentionClock",
                  "internal.storage.NodeOutputs"),
              STORAGE_TESTS),
          new MutationArea(
              "installation",
              inEngine(
                  "internal.snapshot.IncomingSnapshot",
                  "internal.snapshot.CatchUpFiles",
                  "internal.snapshot.FileSnapshotTransfers",
                  "kernel.node.catchup.SnapshotReceiver",
                  "kernel.outputs.CopiedOutputs"),
              STORAGE_TESTS),
          new MutationArea(
              "repair",
              inEngine(
                  "internal.storage.StorageRepair",
                  "internal.storage.NodeStorage",
                  "kernel.node.membership.RepairTrigger",
                  "kernel.outputs.OutputLog"),
              STORAGE_TESTS),
          new MutationArea(
              "links",
              inEngine(
                  "kernel.node.links.*",
                  "kernel.node.ring.LinkPosition*",
                  "kernel.outputs.LinkHold*"),
              LINK_TESTS),
          new MutationArea(
              "snapshots",
              inEngine(
                  "internal.snapshot.BaselineFile*",
                  "internal.snapshot.Disk*",
                  "internal.snapshot.FrameWriter*",
                  "internal.snapshot.OpenProof*",
                  "internal.snapshot.OperationSkipper*",
                  "internal.snapshot.OutputRebuilder*",
                  "internal.snapshot.ShadowState*",
                  "internal.snapshot.SnapshotFile*",
                  "internal.snapshot.SnapshotInterval*",
                  "internal.snapshot.SnapshotManager*",
                  "internal.snapshot.SnapshotPolicy*",
                  "internal.snapshot.SnapshotProof*",
                  "internal.snapshot.SnapshotStore*",
                  "internal.snapshot.Snapshotter*"),
              STORAGE_TESTS),
          new MutationArea(
              "files",
              inEngine(
                  "internal.storage.DeletedFiles*",
                  "internal.storage.Digest*",
                  "internal.storage.HeldSnapshots*",
                  "internal.storage.LocalStorage*",
                  "internal.storage.MismatchFile*",
                  "internal.storage.NodeDigests*",
                  "internal.storage.NodeDirectory*",
                  "internal.storage.NodeSnapshots*",
                  "internal.storage.ReplayMismatches*",
                  "internal.storage.StoragePlan*",
                  "internal.storage.StoredViewFile*",
                  "internal.storage.Upkeep*",
                  "internal.watchdog.FileRegister*",
                  "internal.watchdog.RestoredRegister*",
                  "internal.watchdog.SlotMetadataCodec*",
                  "internal.wire.SkipField*",
                  "internal.wire.TimelineFrame*",
                  "internal.wire.ViewFrame*"),
              inEngine(
                  "internal.storage.*Test",
                  "internal.watchdog.*Register*Test",
                  "internal.wire.*Test")),
          new MutationArea(
              "pipeline",
              inEngine(
                  "kernel.node.pipeline.*",
                  "kernel.node.ring.*",
                  "kernel.node.ForcedReporter*",
                  "kernel.node.ViewChange*",
                  "kernel.node.catchup.CatchUpServer*",
                  "kernel.node.catchup.SnapshotServer*",
                  "kernel.node.membership.CommitRule*",
                  "kernel.node.membership.ForcedNodes*"),
              inEngine(
                  "kernel.node.pipeline.*Test",
                  "kernel.node.ring.*Test",
                  "kernel.node.ClientIsolationTest",
                  "kernel.node.ForcedReporterTest",
                  "kernel.node.InsideARunTest",
                  "kernel.node.Link*Test",
                  "kernel.node.ParallelFsyncTest",
                  "kernel.node.ReceivedSnapshotTest",
                  "kernel.node.ReplayTest",
                  "kernel.node.TruncationTest",
                  "kernel.node.ViewChangeTest",
                  "kernel.node.catchup.PrimaryCatchUpTest",
                  "kernel.node.sessions.SessionEndTest",
                  "kernel.node.membership.ForcedNodesTest",
                  "kernel.node.membership.CommitRuleTest")),
          new MutationArea(
              "sessions",
              inEngine(
                  "kernel.node.sessions.ClientRelay*",
                  "kernel.node.sessions.DelayedAnswers*",
                  "kernel.node.sessions.Egress*",
                  "kernel.node.sessions.IntakeGate*",
                  "kernel.node.sessions.OperationFeed*",
                  "kernel.node.sessions.PendingOperations*",
                  "kernel.node.sessions.QueryFeed*",
                  "kernel.node.sessions.SessionEgress*",
                  "kernel.node.sessions.SessionFeed*",
                  "kernel.node.sessions.SessionTimeouts*",
                  "kernel.client.Outbox*",
                  "kernel.client.TimelineFilter*",
                  "internal.adapter.ClientChannel*"),
              inEngine(
                  "kernel.node.sessions.*Test",
                  "kernel.client.*Test",
                  "kernel.node.BacklogTest",
                  "internal.adapter.ClientChannelTest")),
          new MutationArea(
              "outputs",
              inEngine(
                  "kernel.outputs.Feed*",
                  "kernel.outputs.HeldOutputs*",
                  "kernel.outputs.LaggingFeed*",
                  "kernel.outputs.OutputMerge*",
                  "kernel.outputs.OutputSearch*",
                  "kernel.outputs.OutputSender*",
                  "kernel.outputs.OutputWriter*",
                  "kernel.outputs.PackSlab*",
                  "kernel.outputs.StreamPacks*",
                  "kernel.outputs.Subscriber*"),
              inEngine("kernel.outputs.*Test")),
          new MutationArea(
              "state",
              inEngine(
                  "kernel.state.AnswerBytes*",
                  "kernel.state.BlockPool*",
                  "kernel.state.ClosedSessions*",
                  "kernel.state.LossField*",
                  "kernel.state.OperationChecksums*",
                  "kernel.state.OutputStreams*",
                  "kernel.state.Record*",
                  "kernel.state.ReplicatedState*",
                  "kernel.state.Reply*",
                  "kernel.state.ServiceCalls*",
                  "kernel.state.Session",
                  "kernel.state.SessionNames*",
                  "kernel.state.StateRestorer*",
                  "kernel.state.StateSnapshot*",
                  "kernel.state.WindowField*"),
              inEngine("kernel.state.*Test")),
          new MutationArea("backup", inEngine("backup.*"), inEngine("backup.*Test")),
          new MutationArea(
              "sites",
              inEngine(
                  "kernel.node.membership.FollowedSites*",
                  "kernel.watchdog.SiteActions*",
                  "kernel.watchdog.takeover.RegisterContent*",
                  "kernel.watchdog.views.SiteSwitchRule*"),
              inEngine(
                  "kernel.node.ViewChangeTest",
                  "kernel.node.membership.FollowedSitesTest",
                  "kernel.watchdog.ScenarioTest",
                  "kernel.watchdog.SiteActionsTest",
                  "kernel.watchdog.Takeover*Test",
                  "kernel.watchdog.views.SiteSwitchRuleTest")),
          new MutationArea(
              "journal",
              in(
                  JOURNAL,
                  "directory.Membership*",
                  "directory.OpenDirectory*",
                  "disk.HeldFile*",
                  "record.Batch*",
                  "record.Pack*",
                  "record.Run*",
                  "record.SkipTable*",
                  "segment.MappedEntries*",
                  "segment.SegmentFile*",
                  "segment.SegmentStore*",
                  "segment.SegmentTailer*",
                  "writer.*"),
              in(JOURNAL, "*Test")),
          new MutationArea(
              "transport",
              in(
                  TRANSPORT,
                  "message.BatchFrame*",
                  "message.OfferBatches*",
                  "socket.Burst*",
                  "socket.CoalescingReader*",
                  "socket.InboundStream*",
                  "socket.ReceiveEndpoint*",
                  "socket.Segments*",
                  "socket.SendEndpoint*",
                  "socket.SendingSocket*"),
              in(
                  TRANSPORT,
                  "message.*Test",
                  "socket.*Test",
                  "ControlOutageTest",
                  "CrowdedSocketTest",
                  "KeysTest",
                  "PausedSenderTest")));

  private static List<String> inEngine(String... globs) {
    return in(ENGINE, globs);
  }

  private static List<String> in(String prefix, String... globs) {
    return Arrays.stream(globs).map(glob -> prefix + glob).toList();
  }

  /** Parses a comma-separated list of {@code all}, the names of areas, and globs of classes. */
  static List<MutationArea> parse(String list) {
    return Arrays.stream(list.split(",")).flatMap(MutationArea::named).toList();
  }

  private static Stream<MutationArea> named(String word) {
    List<MutationArea> known =
        ALL.stream().filter(area -> word.equals("all") || word.equals(area.name)).toList();
    List<String> tests = Stream.concat(STORAGE_TESTS.stream(), LINK_TESTS.stream()).toList();
    return known.isEmpty()
        ? Stream.of(new MutationArea(word, List.of(word), tests))
        : known.stream();
  }

  boolean contains(String className) {
    return classes.stream().anyMatch(glob -> className.matches(regexOf(glob)));
  }

  private static String regexOf(String glob) {
    return Arrays.stream(glob.split("\\*", -1))
        .map(Pattern::quote)
        .collect(Collectors.joining(".*"));
  }
}
