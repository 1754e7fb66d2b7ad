package io.hotpair.engine.lab.drill;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.flow.FlowSources;
import io.hotpair.engine.internal.operator.DecisionRequests;
import io.hotpair.engine.internal.operator.NotDoneException;
import io.hotpair.engine.internal.operator.SwitchRequests;
import io.hotpair.engine.internal.operator.SwitchRequests.Step;
import io.hotpair.engine.internal.snapshot.ServiceInstances;
import io.hotpair.engine.internal.text.Build;
import io.hotpair.engine.lab.drill.proof.ClientEvidence;
import io.hotpair.engine.lab.drill.proof.ClientHistory;
import io.hotpair.engine.lab.drill.proof.ProvenJournal;
import io.hotpair.engine.lab.drill.proof.ReferenceRun;
import io.hotpair.engine.lab.harness.PairObserver;
import io.hotpair.engine.lab.harness.Site;
import io.hotpair.engine.lab.harness.Testbed;
import io.hotpair.engine.lab.harness.load.LoadRunner;
import io.hotpair.engine.lab.harness.network.LinkState;
import io.hotpair.engine.lab.harness.network.NetworkLab;
import io.hotpair.engine.process.CommandException;
import io.hotpair.engine.process.Polling;
import io.hotpair.engine.process.eventlog.LoggedEvent;
import io.hotpair.engine.report.Json;
import io.hotpair.journal.directory.JournalReader;
import io.hotpair.journal.directory.SetAside;
import io.hotpair.journal.record.EpochTable;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Practises both ways to change the site, with real processes under load: a switch and back, and
 * then the loss of the active site, a promotion and the lost site's return. Not thread-safe.
 */
public final class SiteDrill {
  private static final String EAST = "east";
  private static final String WEST = "west";
  private static final List<String> EAST_PROCESSES = List.of(Site.WATCHDOG, "node-0", "node-1");
  private static final List<String> WEST_PROCESSES =
      List.of(Site.WATCHDOG + "-1", "node-2", "node-3");
  private static final long ONE_WAY_NS = TimeUnit.MILLISECONDS.toNanos(15);
  private static final int TIMEOUT_S = 120;
  private static final long STEP_MS = 5;
  private static final double NS_PER_MS = 1e6;

  /** The drill sends this share of its count before each step. */
  private static final int PARTS = 30;

  private final DrillPlan plan;
  private final Screen screen;
  private final DrilledSystem system;
  private final Site site;
  private final PairObserver observer;
  private final List<String> problems = new ArrayList<>();
  private final List<Json> switches = new ArrayList<>();
  private final Json disaster = new Json();

  private SiteDrill(DrillPlan plan, Screen screen, DrilledSystem system) {
    this.plan = plan;
    this.screen = screen;
    this.system = system;
    site = system.site();
    observer = new PairObserver(site.pair());
  }

  /**
   * Returns the settings of four nodes and two watchdogs on this host, in the sites east and west.
   */
  static Settings withSites(Settings settings) {
    return settings
        .with(Setting.CHANNEL, "unicast")
        .with(Setting.NODES, "0=127.0.0.1,1=127.0.0.1,2=127.0.0.1,3=127.0.0.1")
        .with(Setting.WATCHDOGS, "127.0.0.1,127.0.0.1")
        .with(Setting.SITES, EAST + " = 0 1 watchdog-0, " + WEST + " = 2 3 watchdog-1");
  }

  /** Returns a network with a round trip of 30 ms between the sites. The client is in the east. */
  static Testbed distantSites(Settings settings, long seed) {
    NetworkLab lab = NetworkLab.create(Testbed.hostsOf(settings), seed);
    connectSites(lab);
    return Testbed.in(lab);
  }

  static void connectSites(NetworkLab lab) {
    lab.links(SiteDrill::areDistant, new LinkState(0, 0, 0, ONE_WAY_NS, 0, 0));
  }

  static boolean areDistant(String host, String other) {
    return WEST_PROCESSES.contains(host) != WEST_PROCESSES.contains(other);
  }

  /**
   * Runs the drill, and returns whether all checks passed. Always stops the processes that it
   * started.
   */
  public static boolean run(DrillPlan plan, PrintWriter out)
      throws IOException, InterruptedException {
    FlowSources.check(plan.service().flow(), plan.orders()).ifPresent(out::println);
    Screen screen = new Screen(out, false, false);
    // The reference runs need the journals from record 1.
    Settings settings = withSites(plan.settings()).with(Setting.RETENTION, "keep");
    try (Testbed testbed =
        plan.isNamespaced() ? distantSites(settings, plan.seed()) : Testbed.LOOPBACK) {
      Site site =
          Site.ofPair(plan.directory(), settings, testbed, plan.service().sendersIn(plan.orders()));
      try (DrilledSystem system = new DrilledSystem(site, screen)) {
        screen.line(
            "site drill in "
                + site.directory()
                + (plan.isNamespaced()
                    ? ", with 30 ms between the sites"
                    : ", without a distance between the sites"));
        boolean isOk = new SiteDrill(plan, screen, system).carryOut();
        if (isOk && !plan.isKept() && plan.directory().isEmpty()) {
          system.discard();
        }
        return isOk;
      }
    }
  }

  private boolean carryOut() throws IOException, InterruptedException {
    Instant started = Instant.now();
    system.start();
    awaitReady(WEST);
    DrillClient client = startLoad();
    long lostAtNs;
    try {
      switchTo(WEST, EAST, client);
      switchTo(EAST, WEST, client);
      awaitPart(client);
      lostAtNs = loseEast(client);
    } finally {
      client.stop();
    }
    Path lost = site.pair().directoryOf(observer.primary());
    long lastShared = promote(lostAtNs);
    checkLoss(client, lost, lastShared);
    returnEast(lost, lastShared);
    problems.forEach(problem -> screen.line("PROBLEM: " + problem));
    screen.line(problems.isEmpty() ? "verdict: ok" : "verdict: NOT ok");
    if (plan.json().isPresent()) {
      Json report =
          new Json()
              .put("started", started.toString())
              .put("build", Build.CURRENT.toString())
              .put("rate", plan.rate())
              .put("roundTripMs", plan.isNamespaced() ? 2 * ONE_WAY_NS / NS_PER_MS : 0)
              .put("switches", switches)
              .put("disaster", disaster)
              .put("problems", problems)
              .put("ok", problems.isEmpty());
      Files.writeString(plan.json().get(), report + "\n");
    }
    return problems.isEmpty();
  }

  private DrillClient startLoad() {
    DrillClient client = new DrillClient(plan, 0, site);
    client.load().setExtended(true);
    client.start();
    return client;
  }

  private void awaitPart(DrillClient client) throws InterruptedException {
    awaitAnswers(client, client.load().offered() + Math.max(1, plan.count() / PARTS));
  }

  private void awaitAnswers(DrillClient client, long count) throws InterruptedException {
    LoadRunner load = client.load();
    await("the load has progressed", () -> load.answered() >= count || load.isDone());
    if (load.isDone()) {
      throw new CommandException(
          load.trouble() != null
              ? "The load failed: " + load.trouble()
              : "The load has ended before the drill. Raise --count.");
    }
  }

  /** Returns the directory of the active watchdog. */
  private Path watchdog() {
    return site.pair().directoryOf(observer.activeWatchdog());
  }

  /** Waits until one site has both members and the active watchdog, and the other is ready. */
  private void awaitReady(String inactive) throws InterruptedException {
    List<String> active = inactive.equals(WEST) ? EAST_PROCESSES : WEST_PROCESSES;
    await(
        "site " + inactive + " is ready",
        () ->
            observer.members() == 2
                && active.contains(observer.activeWatchdog())
                && response(
                        () -> new SwitchRequests(watchdog()).ask(Step.PLAN, inactive, TIMEOUT_S))
                    .isPresent());
  }

  private static <T> Optional<T> response(Supplier<T> request) {
    try {
      return Optional.of(request.get());
    } catch (NotDoneException e) {
      return Optional.empty();
    }
  }

  private void switchTo(String target, String origin, DrillClient client)
      throws InterruptedException {
    awaitPart(client);
    SwitchRequests requests = new SwitchRequests(watchdog());
    long fromNs = System.nanoTime();
    await(
        "the switch to " + target + " begins",
        () -> response(() -> requests.ask(Step.BEGIN, target, TIMEOUT_S)).isPresent());
    await("the switch has ended", () -> !requests.ask(Step.ACTIVE, target, TIMEOUT_S).isEmpty());
    if (!requests.ask(Step.ACTIVE, target, TIMEOUT_S).equals(target)) {
      throw new CommandException("The switch to " + target + " was reversed.");
    }
    double lengthMs = (System.nanoTime() - fromNs) / NS_PER_MS;
    awaitReady(origin);
    awaitAnswers(client, client.load().offered() + 1);
    double pauseMs = client.answers().longestGap(fromNs, System.nanoTime()).lengthMs();
    switches.add(new Json().put("to", target).put("lengthMs", lengthMs).put("pauseMs", pauseMs));
    screen.note(
        "switch", format("to %s in %.0f ms; longest pause %.1f ms", target, lengthMs, pauseMs));
  }

  /** Cuts the east off, if the network allows that, and kills it. Returns the time of the kill. */
  private long loseEast(DrillClient client) throws InterruptedException {
    NetworkLab lab = site.testbed().lab();
    if (lab != null) {
      lab.links(
          (one, other) -> areDistant(one, other) && !List.of(one, other).contains(Testbed.CLIENT),
          LinkState.CUT);
      // The east goes on serving, so that there is something to lose.
      awaitAnswers(client, client.load().offered() + 1);
    }
    long atNs = System.nanoTime();
    EAST_PROCESSES.forEach(name -> system.fleet().process(name).kill());
    for (String name : EAST_PROCESSES) {
      system.fleet().process(name).awaitEnd(TimeUnit.SECONDS.toMillis(TIMEOUT_S));
    }
    screen.note("disaster", "all processes of " + EAST + " are killed");
    return atNs;
  }

  /** Promotes the west as soon as its watchdog allows, and returns the last surviving record. */
  private long promote(long lostAtNs) throws InterruptedException {
    DecisionRequests requests =
        DecisionRequests.ofPromotions(site.pair().directoryOf(WEST_PROCESSES.get(0)));
    await(
        "the watchdog of " + WEST + " offers a promotion",
        () -> response(() -> requests.plan(0, TIMEOUT_S)).isPresent());
    DecisionRequests.Plan shown = requests.plan(0, TIMEOUT_S);
    requests.confirm(shown.nodes(), shown.version(), TIMEOUT_S);
    String loss =
        shown.text().lines().filter(line -> line.contains("is LOST")).findFirst().orElseThrow();
    screen.note("promote", loss);
    DrillClient client = startLoad();
    try {
      awaitPart(client);
    } finally {
      client.stop();
    }
    double pauseMs = (client.answers().answeredAtNs(1) - lostAtNs) / NS_PER_MS;
    screen.note(
        "serving",
        format("from %s, after a pause of %.0f ms without an operator's delay", WEST, pauseMs));
    disaster.put("plan", loss).put("pauseMs", pauseMs);

    LoggedEvent forced =
        observer.logs().last(event -> event.is("granted") && event.text("why").equals("FORCED"));
    EpochTable epochs = JournalReader.open(site.pair().directoryOf(observer.primary())).epochs();
    long lastShared = epochs.endOf(epochs.floorEpoch(forced.number("epoch") - 1));
    check(
        loss.contains("sequence " + lastShared + " is LOST. That record has the time"),
        "the plan must name the last surviving record, " + lastShared + ", and its time");
    return lastShared;
  }

  /** Compares the client's answers with the lost site's journal, and with the surviving one. */
  private void checkLoss(DrillClient client, Path lost, long lastShared) {
    long end = JournalReader.open(lost).lastSequence();
    ReferenceRun.Result before = replay(client, lost, List.of(lastShared, end));
    ReferenceRun.Result after =
        replay(client, site.pair().directoryOf(observer.primary()), List.of(lastShared));
    ClientEvidence evidence =
        ClientEvidence.of(
            new ClientHistory(
                client.load().sessionId(), client.answers(), client::openSource, true),
            before);
    problems.addAll(evidence.problems());
    check(
        after.digest() == before.digestAt(lastShared),
        "both sites must have the same state after record " + lastShared);
    screen.line(
        format(
            "planned switches: of %,d acknowledged operations, lost or mismatched %d, repeated %d",
            evidence.answered(), evidence.mismatched(), evidence.repeated()));
    screen.line(
        format(
            "disaster: lost %,d records after record %,d, with %,d acknowledged operations",
            end - lastShared, lastShared, after.mismatched()));
    switches.forEach(
        each -> each.put("lost", evidence.mismatched()).put("repeated", evidence.repeated()));
    disaster
        .put("lastSurvivingRecord", lastShared)
        .put("lostRecords", end - lastShared)
        .put("lostAcknowledged", after.mismatched());
  }

  private ReferenceRun.Result replay(DrillClient client, Path directory, List<Long> ends) {
    ProvenJournal journal = new ProvenJournal(JournalReader.open(directory), Optional.empty());
    int window = plan.settings().getInt(Setting.SESSION_WINDOW);
    return ServiceInstances.use(
        plan.service().newService(),
        service ->
            ReferenceRun.of(
                journal,
                service,
                window,
                client.load().sessionId(),
                client.answers(),
                ends,
                List.of()));
  }

  private void returnEast(Path lost, long lastShared) throws InterruptedException {
    boolean hasLostRecords = JournalReader.open(lost).lastSequence() > lastShared;
    if (site.testbed().lab() != null) {
      connectSites(site.testbed().lab());
    }
    EAST_PROCESSES.forEach(system.fleet()::start);
    awaitReady(EAST);
    check(
        !hasLostRecords || Files.isDirectory(lost.resolve(SetAside.DIRECTORY_NAME)),
        "the lost records must be set aside");
    screen.note(
        "return",
        EAST
            + " follows"
            + (hasLostRecords ? ", and keeps its lost records in " + SetAside.DIRECTORY_NAME : ""));
    system.end();
  }

  private static String format(String template, Object... values) {
    return String.format(Locale.ROOT, template, values);
  }

  private void check(boolean isRight, String requirement) {
    if (!isRight) {
      problems.add(requirement);
    }
  }

  private void await(String what, BooleanSupplier condition) throws InterruptedException {
    if (!Polling.until(condition, TIMEOUT_S, STEP_MS, this::step)) {
      throw new CommandException("Waited " + TIMEOUT_S + " s in vain until " + what + ".");
    }
  }

  private void step() {
    observer.poll();
    WEST_PROCESSES.forEach(name -> system.fleet().process(name).requireAlive());
  }
}
