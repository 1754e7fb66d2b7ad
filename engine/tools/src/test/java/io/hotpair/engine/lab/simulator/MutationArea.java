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
          "kernel.node.catchup.SnapshotReceiverTest",
          "kernel.node.membership.Repair*Test",
          "kernel.outputs.CopiedOutputsTest",
          "kernel.outputs.OutputLogTest");

  private static final List<String> LINK_TESTS = inEngine("*.Link*Test");

  static final List<MutationArea> ALL =
      List.of(
          new MutationArea(
              "retention",
              inEngine(
                  "internal.snapshot.Retention",
                  "internal.storage.OutputRetention",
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
              LINK_TESTS));

  private static List<String> inEngine(String... globs) {
    return Arrays.stream(globs).map(glob -> ENGINE + glob).toList();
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
