package io.hotpair.engine.lab.drill;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.lab.harness.ChildProcess;
import io.hotpair.engine.lab.harness.PairObserver;
import io.hotpair.engine.lab.harness.Site;
import io.hotpair.engine.process.eventlog.LoggedEvent;
import io.hotpair.testing.Program;
import io.hotpair.testing.TestFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the options that accept copied or restored directories, with real processes. */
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

  @Test
  void shouldResumeWithOneCommandAfterTheClusterIsRestored()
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
    observer = new PairObserver(site.pair());
    long restartNs = System.nanoTime();
    pair.fleet().start(A);
    pair.fleet().start(B);
    await(
        "both nodes listen",
        () ->
            observer.events().stream().filter(e -> e.atNs() >= restartNs && e.is("serving")).count()
                == 2);
    String options = "--accept 0 --accept 1@" + version;
    ChildProcess waiting = startWith(WATCHDOG);
    await("it names the command", () -> said(waiting).contains("If the data of nodes 0, 1"));
    Callable<Boolean> isAdmitted = since("granted", "ADMITTED");
    stop(waiting);
    ChildProcess told = startWith(WATCHDOG, options.split(" "));
    await("both are members again", isAdmitted);
    await(
        "the acceptance is printed", () -> said(told).contains("the process that waits as node 1"));
    assertServes();

    stop(told);
    ChildProcess again = startWith(WATCHDOG, (options + " --force 1").split(" "));
    await("it counts once", () -> said(again).contains("1@" + version + " does nothing"));
    assertTrue(said(again).contains("it has been used before"), said(again));
    await("the force is skipped", () -> said(again).contains("another node was not accepted"));
    stop(again);

    ChildProcess stale = startWith(WATCHDOG, "--accept", "1@" + version, "--force", "0");
    await("the force is skipped", () -> said(stale).contains("--force 0 does nothing"));
    assertTrue(said(stale).contains("another node was not accepted"), said(stale));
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

  private void kill(String name) throws InterruptedException {
    stop(pair.fleet().process(name));
    observer.poll();
    observer.onGone(PairObserver.nodeOf(name), System.nanoTime());
  }

  private static void stop(ChildProcess process) throws InterruptedException {
    process.kill();
    assertTrue(process.awaitEnd(10_000), process.name() + " is dead");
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
