package io.hotpair.engine.power;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.cli.CommandRun;
import io.hotpair.engine.client.StreamFollower;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.internal.client.PositionFile;
import io.hotpair.engine.process.FreePorts;
import io.hotpair.journal.directory.JournalReader;
import io.hotpair.journal.directory.NodeIdentity;
import io.hotpair.journal.directory.SetAside;
import io.hotpair.journal.writer.ChronicleJournal;
import io.hotpair.testing.Await;
import io.hotpair.testing.Program;
import io.hotpair.testing.TestFiles;
import io.hotpair.testing.TestTimeouts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Cuts the power of a cluster under load, on real file systems. See CONTRIBUTING.md. */
class PowerCutIT {
  private static final int MINUTES = Integer.getInteger("power.minutes", 0);
  private static final String FILE_SYSTEM = System.getProperty("power.fs", "ext4");

  /** Stands for no setting, which must mean {@code forced}. */
  private static final String DEFAULT = "default";

  private static final String ROLL_BACK =
      """
      set -e
      find "$1" -mindepth 1 -maxdepth 1 -type d -exec rm -r {} +
      cp -a "$2/." "$1"
      """;

  /** The hosts that lose power. */
  private enum Cut {
    ALL,
    PRIMARY,
    STANDBY,
    WATCHDOG,
    /** The standby, and then the primary while it serves alone. */
    ONE_BY_ONE;

    /** The durability table of docs/concepts/promises.md. */
    boolean mayLoseOperations(String durability) {
      return (this == ALL && !durability.equals(DEFAULT))
          || (this == ONE_BY_ONE && durability.equals("mapped"));
    }
  }

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path directory;

  private final Random random = new Random(Long.getLong("hotpair.test.seed", 1));
  private final List<PoweredHost> nodes = new ArrayList<>();

  /** This host's disk also holds a backup and a subscriber's position. */
  private PoweredHost watchdog;

  private ChainLoad load;

  static List<String> durabilities() {
    return MINUTES == 0 ? List.of(DEFAULT) : List.of("mapped", "forced-when-alone", DEFAULT);
  }

  @Tag("gate")
  @ParameterizedTest
  @MethodSource("durabilities")
  @Timeout(value = 1, unit = TimeUnit.DAYS) // every step has its own timeout
  void shouldLoseOnlyWhatTheDurabilityModeAllows(String durability) throws IOException {
    startCluster(durability, durability);
    long endNs = System.nanoTime() + TimeUnit.MINUTES.toNanos(MINUTES);
    if (PoweredHost.OLDER_JARS != null) {
      cutAndRecover(Cut.PRIMARY, durability); // the next cut hits a pair of two builds
    }
    cutAndRecover(Cut.ALL, durability);
    cutAndRecover(Cut.PRIMARY, durability);
    cutAndRecover(Cut.ONE_BY_ONE, durability);
    while (System.nanoTime() - endNs < 0) {
      cutAndRecover(Cut.values()[random.nextInt(Cut.values().length)], durability);
    }
  }

  /** The node with forced durability has every acknowledged operation, whichever role it has. */
  @Test
  void shouldLoseNothingIfOnlyOneNodeIsForced() throws IOException {
    startCluster(DEFAULT, "mapped");
    cutAndRecover(Cut.ALL, DEFAULT);
    cutAndRecover(Cut.PRIMARY, DEFAULT);
    cutAndRecover(Cut.ALL, DEFAULT);
  }

  @Test
  void shouldReportALossFromMemoryOnlyAfterAPowerFailure() throws IOException {
    startCluster("forced-when-alone", "forced-when-alone");
    load.start();
    load.awaitAnswers(1_000);
    stopAll();
    load.close();
    bootAll();
    assertEquals(0, load.connect());
    assertEquals("", load.lastLossCause());

    cutAndRecover(Cut.ALL, "forced-when-alone");
    assertEquals("POWER_FAILURE", load.lastLossCause());
  }

  @Test
  void shouldReportADeclaredRollbackBeforeTheFirstOperation() throws IOException {
    startCluster(DEFAULT, DEFAULT);
    load.close();
    stopAll();
    List<PoweredHost> hosts = List.of(nodes.get(0), nodes.get(1), watchdog);
    hosts.forEach(host -> Program.of("cp", "-a", host.data(), host.path("copy")).expect(0));
    bootAll();
    load.connect();
    load.start();
    load.awaitAnswers(100);
    stopAll();
    // Like the rollback of a volume, this keeps the inodes of the lock files.
    hosts.forEach(
        host -> Program.of("sh", "-c", ROLL_BACK, "sh", host.data(), host.path("copy")).expect(0));

    watchdog.boot();
    decide("declare-rollback");
    for (PoweredHost node : nodes) {
      node.boot();
    }
    awaitPair();

    load.awaitLossOfHistory();
    assertTrue(load.connect() >= 100);
    assertEquals("ROLLBACK", load.lastLossCause());
    run(watchdog.options(), "status", "--check");
  }

  private void stopAll() {
    watchdog.stop();
    nodes.forEach(PoweredHost::stop);
  }

  private void bootAll() throws IOException {
    watchdog.boot();
    for (PoweredHost node : nodes) {
      node.boot();
    }
    awaitPair();
  }

  @Tag("gate")
  @Test
  void shouldKeepFilesThatWereSetAside() throws IOException {
    Path node = directory.resolve("node");
    try (LoopDisk disk = new LoopDisk(node, FILE_SYSTEM)) {
      ChronicleJournal.open(
              new ChronicleJournal.Context().directory(node).clusterName("a").nodeId(0))
          .close();
      Files.writeString(
          Files.createDirectory(node.resolve("other")).resolve("file"), "not fsynced");
      Path kept = SetAside.order(node, List.of("other"));
      SetAside.carryOut(node);

      disk.cutPower(random);

      assertEquals(new NodeIdentity("a", 0), NodeIdentity.read(kept));
      assertEquals("not fsynced", Files.readString(kept.resolve("other/file")));
    }
  }

  @AfterEach
  void stopCluster() {
    CloseHelper.closeAll(load, watchdog, () -> CloseHelper.closeAll(nodes));
  }

  private void startCluster(String... durabilities) throws IOException {
    Path file =
        Files.write(
            directory.resolve("hotpair.properties"),
            List.of(
                "hotpair.service=" + ChainService.class.getName(),
                "hotpair.port.base=" + FreePorts.findBase(),
                "hotpair.patience.floor.us=" + TestTimeouts.FAILURE_DETECTION_US,
                "hotpair.idle=wait",
                // Small limits make a cut likely to interrupt a roll, a snapshot or pruning.
                "hotpair.journal.segment.records=4000",
                "hotpair.snapshot.operations=3000",
                "hotpair.snapshot.primary.factor=1",
                "hotpair.retention=archive",
                "hotpair.output.log.bytes=" + (24 << 20)));
    String config = "--config=" + file;
    watchdog = new PoweredHost(directory.resolve("watchdog"), FILE_SYSTEM, "watchdog", config);
    for (int id = 0; id < 2; id++) {
      nodes.add(
          new PoweredHost(
              directory.resolve("node-" + id),
              FILE_SYSTEM,
              "node",
              config,
              "--set=hotpair.node.id=" + id,
              "--set=hotpair.force.interval.us=0"));
      if (!durabilities[id].equals(DEFAULT)) {
        nodes.get(id).options().add("--set=hotpair.durability=" + durabilities[id]);
      }
    }
    watchdog.boot("--create");
    for (PoweredHost node : nodes) {
      node.boot();
    }
    awaitPair();
    load = new ChainLoad(Settings.load(file));
    load.connect();
  }

  private void cutAndRecover(Cut cut, String durability) throws IOException {
    Path backup = watchdog.path("backup");
    Path position = watchdog.path("position");
    run(nodes.get(1).options(), "backup", "--to=" + backup);
    load.start();
    load.awaitAnswers(random.nextInt(10_000, 20_000));
    long delivered = subscribe(position);

    List<PoweredHost> victims = cutPower(cut);
    load.close();
    long acknowledged = load.acknowledged();

    run(List.of(backup.toString()), "journal", "verify");
    try (PositionFile stored = new PositionFile(position, ChainService.STREAM)) {
      assertTrue(stored.hasPosition() && stored.number() <= delivered, "outputs would be skipped");
    }
    TestFiles.delete(backup);
    Files.delete(position);
    for (PoweredHost victim : victims) {
      if (nodes.contains(victim)) {
        verifyFilesOf(victim);
      }
      victim.boot();
    }
    awaitPair();
    long lost = load.connect();
    String outcome =
        String.format(
            Locale.ROOT,
            "power cut %s, %s: %d of %d operations lost",
            cut,
            durability,
            lost,
            acknowledged);
    System.out.println(outcome);
    assertTrue(lost == 0 || cut.mayLoseOperations(durability), outcome);
    if (cut.mayLoseOperations(durability)) {
      confirmLoss();
    } else if (PoweredHost.OLDER_JARS == null && nodes.stream().allMatch(PowerCutIT::isDefault)) {
      assertEquals("", load.lastLossCause(), "a loss is reported");
    }
  }

  private static boolean isDefault(PoweredHost node) {
    return node.options().stream().noneMatch(option -> option.contains("hotpair.durability"));
  }

  private void confirmLoss() {
    List<PoweredHost> hosts = List.of(nodes.get(0), nodes.get(1), watchdog);
    for (PoweredHost host : hosts) {
      CommandRun check =
          CommandRun.of(List.of("status", "--check"), host.options().toArray(String[]::new));
      assertEquals(3, check.exitCode(), check.out());
      assertTrue(check.out().contains("LOSS_UNCONFIRMED"), check.out());
    }
    decide("accept-loss");
    for (PoweredHost host : hosts) {
      Await.COMMANDS.until(
          "the check passes",
          () ->
              CommandRun.of(List.of("status", "--check"), host.options().toArray(String[]::new))
                      .exitCode()
                  == 0);
    }
  }

  /** Runs a command without a terminal, and then again with the version that it has shown. */
  private void decide(String command) {
    String[] options = watchdog.options().toArray(String[]::new);
    Matcher shown =
        Await.COMMANDS.state(
            () ->
                Pattern.compile("--yes ([0-9.]*[0-9])")
                    .matcher(CommandRun.of(List.of(command), options).err()),
            Matcher::find);
    run(watchdog.options(), command, "--yes", shown.group(1));
  }

  private List<PoweredHost> cutPower(Cut cut) throws IOException {
    awaitPair();
    PoweredHost primary = nodes.get(0);
    PoweredHost standby = nodes.get(1);
    List<PoweredHost> victims =
        switch (cut) {
          case ALL -> List.of(primary, standby, watchdog);
          case PRIMARY -> List.of(primary);
          case STANDBY, ONE_BY_ONE -> List.of(standby);
          case WATCHDOG -> List.of(watchdog);
        };
    PoweredHost.cutPower(victims, random);
    if (cut != Cut.ALL) {
      load.awaitAnswers(1_000);
    }
    if (cut == Cut.ONE_BY_ONE) {
      PoweredHost.cutPower(List.of(primary), random);
      return List.of(standby, primary);
    }
    return victims;
  }

  /** Waits for a primary and a hot standby, and puts the nodes in that order. */
  private void awaitPair() {
    Await.COMMANDS
        .within(Duration.ofMinutes(2))
        .until(
            "a pair in " + directory,
            () -> {
              watchdog.role();
              if (nodes.get(1).role().equals("PRIMARY")) {
                nodes.add(nodes.remove(0));
              }
              return nodes.get(0).role().equals("PRIMARY") && nodes.get(1).role().equals("HOT");
            });
  }

  /** Receives some new outputs, and returns the number of the last one. */
  private long subscribe(Path position) {
    long target = load.acknowledged() + 500;
    try (StreamFollower follower =
        StreamFollower.follow(load.subscriber().fromNow().positionFile(position))) {
      Await.await("new outputs", follower::poll, () -> follower.number() >= target);
      return follower.number();
    }
  }

  /** The tools must read everything as the power cut left it, before the node has run again. */
  private static void verifyFilesOf(PoweredHost node) {
    CommandRun run = CommandRun.of("journal", "verify", node.data().toString());
    // Outputs can reach the disk before their records. The node's next start removes them.
    boolean areOutputsAhead =
        !isDefault(node)
            && run.err().matches("(?s).*output \\d+ comes from .* which is not in the journal.*");
    assertTrue(run.exitCode() == 0 || areOutputsAhead, run.out() + run.err());
    Path givenUp = node.data().resolve(SetAside.DIRECTORY_NAME);
    if (Files.exists(givenUp)) {
      TestFiles.list(givenUp).forEach(JournalReader::open);
    }
    Path archive = node.path("archive");
    List<Path> parts = new ArrayList<>();
    for (int i = 1; Files.exists(archive.resolve("before-" + i)); i++) {
      parts.add(archive.resolve("before-" + i));
    }
    parts.add(archive);
    long next = 0;
    for (Path part : parts) {
      if (Files.exists(part.resolve("segments"))) {
        JournalReader reader = JournalReader.open(part);
        assertNotEquals(next, reader.firstSequence(), archive + " was split without a gap");
        next = reader.lastSequence() + 1;
      }
    }
  }

  private static void run(List<String> options, String... command) {
    CommandRun run = CommandRun.of(List.of(command), options.toArray(String[]::new));
    assertEquals(0, run.exitCode(), run.out() + run.err());
  }
}
