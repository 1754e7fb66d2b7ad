package io.hotpair.engine.lab.drill;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.lab.harness.ChildProcess;
import io.hotpair.engine.lab.harness.PairObserver;
import io.hotpair.engine.lab.harness.Site;
import io.hotpair.engine.process.LoggedEvent;
import io.hotpair.testing.Program;
import io.hotpair.testing.TestFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests duplicated processes, and copied or restored directories, with real processes. */
class StorageIdentityIT {
  private static final String A = Site.nameOf(0);
  private static final String B = Site.nameOf(1);
  private static final String WATCHDOG = Site.WATCHDOG;

  @TempDir private Path directory;
  private final List<ChildProcess> others = new ArrayList<>();
  private ProcessPair pair;
  private Site site;
  private PairObserver observer;

  @BeforeEach
  void startPair() throws IOException {
    pair =
        new ProcessPair(
            directory.resolve("pair"), Settings.defaults().with(Setting.WARM_UP, "off"));
    site = pair.site();
    observer = pair.observer();
    pair.startAll();
  }

  @AfterEach
  void endPair() throws InterruptedException {
    others.forEach(ChildProcess::kill);
    pair.close();
  }

  @Test
  void shouldRegisterOnlyTheDirectoryThatServed() throws IOException, InterruptedException {
    kill(B);
    await("A serves alone", () -> observer.primary() == 0 && !observer.isFullyRedundant());
    ChildProcess empty = startElsewhere(A, directory.resolve("empty"));
    awaitRefusal("Node 0 is already running", pid(A), pid(empty));
    stop(empty);
    Path copy = directory.resolve("copy");
    copyInUse(pair.directoryOf(A), copy);
    assertTrue(Files.exists(copy.resolve("MEMBERSHIP")), "it passes for the one that served");
    ChildProcess clone = startElsewhere(A, copy);
    awaitRefusal("Node 0 is already running", pid(A), pid(clone));
    assertServes();

    kill(A);
    awaitRefusal("Node 0 last served as", "hotpair accept", pid(A), pid(clone));
    pair.fleet().start(A);
    await("A goes on at once, with the clone beside it", () -> isPrimary(0));
    assertServes();
    stop(clone);
    pair.fleet().start(B);
    await("the pair is fully redundant again", observer::isFullyRedundant);

    kill(B);
    kill(A);
    pair.fleet().start(A);
    await("the last primary goes on alone", () -> isPrimary(0));
  }

  @Test
  void shouldIgnoreAnUnneededForceAndDistrustACopiedRegister()
      throws IOException, InterruptedException {
    final long epoch = lastGrant().number("epoch");
    pair.fleet().end(WATCHDOG);
    ChildProcess forcing = startWith(WATCHDOG, "--force", "1");
    await("the force does nothing", () -> said(forcing).contains("--force 1 does nothing"));
    assertTrue(said(forcing).contains("the primary is serving"), said(forcing));
    stop(forcing);

    Path register = pair.directoryOf(WATCHDOG).resolve("register");
    Path copy = register.resolveSibling("copy");
    Files.copy(register, copy);
    Files.move(copy, register, StandardCopyOption.REPLACE_EXISTING);
    final Callable<Boolean> isNoticed = since("refused", "REGISTER_MOVED");
    final ChildProcess doubting = startWith(WATCHDOG);
    final long version = lastGrant().number("version");
    await("the copy is noticed", isNoticed);
    Callable<Boolean> isSuspected = since("suspected", "");
    kill(A);
    await("B is not told anything", isSuspected);
    assertEquals(epoch, lastGrant().number("epoch"));
    stop(doubting);
    startWith(WATCHDOG, "--accept-register", Long.toString(version));
    pair.fleet().start(A);
    await("the pair is fully redundant again", observer::isFullyRedundant);
    assertServes();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void shouldResumeWithOneCommandAfterTheClusterIsRestored(boolean hasRegister)
      throws IOException, InterruptedException {
    assertServes();
    stop(pair.fleet().process(WATCHDOG));
    kill(A);
    kill(B);
    final long version = lastGrant().number("version");
    for (String name : List.of(WATCHDOG, A, B)) {
      Path former = Files.move(pair.directoryOf(name), directory.resolve("former-" + name));
      copyInUse(former, pair.directoryOf(name));
    }
    if (!hasRegister) {
      Files.delete(pair.directoryOf(WATCHDOG).resolve("register"));
    }
    observer = new PairObserver(site.pair());
    long restartNs = System.nanoTime();
    pair.fleet().start(A);
    pair.fleet().start(B);
    await(
        "both nodes listen, because a watchdog without a register waits only for seconds",
        () ->
            observer.events().stream().filter(e -> e.atNs() >= restartNs && e.is("serving")).count()
                == 2);
    String options = "--accept 0@" + version + " --accept 1@" + version;
    ChildProcess waiting = startWith(WATCHDOG);
    await("it names the command", () -> said(waiting).contains("If the data of nodes 0, 1"));
    Callable<Boolean> isAdmitted = since("granted", "ADMITTED");
    if (!hasRegister) {
      String plan = OperatorCommand.repeatUntil(pair, 1, "--node 0,1 --yes", "accept");
      String confirmed = OperatorCommand.versionToConfirm(plan, "--node 0,1");
      OperatorCommand.repeatUntil(
          pair, 0, "accepted: the process", "accept", "--node", "0,1", "--yes", confirmed);
      await("the running standby takes over", isAdmitted);
      assertServes();
      return;
    }

    stop(waiting);
    ChildProcess told = startWith(WATCHDOG, options.split(" "));
    await("both are members again", isAdmitted);
    assertTrue(said(told).contains("the process that waits as node 1"), said(told));
    assertServes();

    stop(told);
    ChildProcess again = startWith(WATCHDOG, options.split(" "));
    await("it counts once", () -> said(again).contains("1@" + version + " does nothing"));
  }

  private boolean isPrimary(int nodeId) {
    return observer.role(nodeId).equals("primary");
  }

  private LoggedEvent lastGrant() {
    return observer.events().stream()
        .filter(event -> event.is("granted"))
        .reduce((before, event) -> event)
        .orElseThrow();
  }

  /** Checks that every operation of a client is answered exactly once. */
  private void assertServes() throws IOException, InterruptedException {
    List<String> load = site.clientCommand("load", "--count", "500", "--rate", "2000");
    ChildProcess client = started("client", load);
    assertTrue(client.awaitEnd(60_000), () -> "the client ends: " + said(client));
    assertEquals(0, client.exitCode(), () -> said(client));
  }

  private ChildProcess startElsewhere(String name, Path itsDirectory) throws IOException {
    return startWith(name, "--set", Setting.DIR.key() + "=" + itsDirectory);
  }

  private ChildProcess startWith(String name, String... options) throws IOException {
    List<String> command = new ArrayList<>(site.command(name, false));
    command.addAll(List.of(options));
    return started(name, command);
  }

  private ChildProcess started(String name, List<String> command) throws IOException {
    Path output = directory.resolve("other-" + others.size() + ".out");
    ChildProcess process = ChildProcess.start(name, command, output);
    others.add(process);
    return process;
  }

  private String said(ChildProcess process) {
    return TestFiles.text(directory.resolve("other-" + others.indexOf(process) + ".out"));
  }

  private String pid(String name) {
    return pid(pair.fleet().process(name));
  }

  private static String pid(ChildProcess process) {
    return "process " + process.pid() + " ";
  }

  private void kill(String name) throws InterruptedException {
    stop(pair.fleet().process(name));
    observer.poll();
    observer.onGone(PairObserver.nodeOf(name), System.nanoTime());
  }

  private static void stop(ChildProcess process) throws InterruptedException {
    process.kill();
    assertTrue(process.awaitEnd(10_000), process.name() + " is dead");
  }

  private void awaitRefusal(String... parts) {
    await(
        "a refusal that says " + List.of(parts),
        () ->
            observer.events().stream()
                .filter(event -> event.is("turnedAway"))
                .anyMatch(event -> Stream.of(parts).allMatch(event.text("why")::contains)));
  }

  private Callable<Boolean> since(String name, String part) {
    long fromNs = System.nanoTime();
    return () ->
        observer.events().stream()
            .anyMatch(e -> e.atNs() >= fromNs && e.is(name) && e.toString().contains(part));
  }

  private void await(String what, Callable<Boolean> check) {
    pair.await(
        what,
        () -> {
          observer.poll();
          return check.call();
        });
  }

  /**
   * Copies a running node's directory as an operator would. Files that are deleted during the copy
   * are skipped.
   */
  private static void copyInUse(Path from, Path to) {
    Program.of("cp", "-r", from, to).run();
  }
}
