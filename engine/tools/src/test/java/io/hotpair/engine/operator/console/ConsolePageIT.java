package io.hotpair.engine.operator.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.testing.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the console's page in a browser on another host while processes fail. */
class ConsolePageIT {
  private static final Pattern HEADLINE = Pattern.compile("<h1>(.*?)</h1>");
  private static final Pattern START = Pattern.compile("<code[^>]*>[^<]*?hotpair[ -](\\w+)");

  @TempDir private Path directory;
  private ShownSystem system;

  @BeforeEach
  void start() throws IOException {
    ShownSystem.assumePrograms("chromium");
    system = new ShownSystem(directory);
    system.startAll();
  }

  @AfterEach
  void end() {
    if (system != null) {
      system.close();
    }
  }

  private String page(String host) {
    return system.see(
        "chromium",
        "--headless=new",
        "--no-sandbox",
        "--disable-gpu",
        "--user-data-dir=" + directory.resolve("browser"),
        "--virtual-time-budget=6000",
        "--dump-dom",
        "http://" + system.address(host) + "/");
  }

  private String headline(String host) {
    Matcher matcher = HEADLINE.matcher(page(host));
    return matcher.find() ? matcher.group(1) : "no headline";
  }

  /** Returns the kinds of process that the page advises starting. */
  private List<String> advice(String host) {
    return START.matcher(page(host)).results().map(command -> command.group(1)).toList();
  }

  private void awaitHeadline(String expected, String host) {
    Await.COMMANDS.state(() -> headline(host), expected::equals);
  }

  @Test
  void shouldShowTheStagesAndTheClocks() {
    awaitHeadline("matching: a is primary, b is a hot standby: either host can fail safely.", "a");
    system.load(64 * 30);

    String page = page("a");
    for (String node : List.of("a", "b")) {
      Matcher samples =
          find("matching: (\\d+) sampled operations since " + node + " started", page);
      assertEquals(30, Integer.parseInt(samples.group(1)), 3);
    }
    for (String stage : List.of("waiting", "journal", "commit", "service", "answer")) {
      find(">" + stage + "</th><td data-name=\"Mean\"[^>]*>[\\d.,]*[1-9][\\d.,]* µs", page);
    }
    // The namespaces share one clock.
    Matcher clock = find("matching: b is ([\\d.,]+) µs ± ([\\d.,]+) µs (ahead of|behind) a", page);
    assertTrue(number(clock.group(1)) <= number(clock.group(2)), clock.group());
    assertEquals(
        KernelClock.read().isPresent(),
        page.contains(
            "<li>" + system.address("a").replaceFirst(":.*", "") + ": the kernel's clock is"),
        "unless it is sandboxed");
  }

  private static Matcher find(String regex, String page) {
    Matcher matcher = Pattern.compile(regex).matcher(page);
    assertTrue(matcher.find(), () -> regex + " is not in " + page);
    return matcher;
  }

  private static double number(String text) {
    return Double.parseDouble(text.replace(",", ""));
  }

  @Test
  void shouldReportNoOutageThatItCannotSee() throws Exception {
    String whole = "matching: a is primary, b is a hot standby: either host can fail safely.";
    awaitHeadline(whole, ShownSystem.WATCHDOG);

    system.kill("console on " + ShownSystem.WATCHDOG);
    system.kill("console on b");
    assertEquals(whole, headline("a"), "the primary's view has both nodes");

    system.kill("console on a");
    system.startConsole("b");
    awaitHeadline(whole, "b");
    assertEquals(List.of(), advice("b"));

    system.kill(ShownSystem.WATCHDOG);
    awaitHeadline(
        "matching: b is a hot standby. b receives heartbeats from the rest of its view. No console"
            + " reports on a. No watchdog is reachable: there is no failover.",
        "b");
    assertEquals(List.of("watchdog"), advice("b"));

    system.kill("a");
    awaitHeadline(
        "matching: No primary is in sight, so clients may be waiting: b is a hot standby. No"
            + " console reports on a.",
        "b");
    assertEquals(List.of("node", "watchdog"), advice("b"));
  }

  @Test
  void shouldShowTheCorrectStateAfterEachFailure() throws Exception {
    String whole = "matching: a is primary, b is a hot standby: either host can fail safely.";
    awaitHeadline(whole, ShownSystem.WATCHDOG);

    system.kill("console on a");
    assertEquals(whole, headline(ShownSystem.WATCHDOG), "the watchdog has heard a");
    assertTrue(page("b").contains(system.address("a") + ": unreachable"), "it says so");

    system.kill(ShownSystem.WATCHDOG);
    system.startConsole("a");
    awaitHeadline(
        "matching: a is primary with hot standby b, but no watchdog is reachable: there is no"
            + " failover.",
        "b");

    system.start(ShownSystem.WATCHDOG, ShownSystem.WATCHDOG);
    awaitHeadline(whole, "b");

    system.kill("a");
    String alone = "matching: b has no hot standby: if it fails, clients wait. a is not running.";
    awaitHeadline(alone, ShownSystem.WATCHDOG);
    assertTrue(page("b").contains("first answer"), "the failover is drawn");

    system.start("a", "node");
    awaitHeadline("matching: b is primary, a is a hot standby: either host can fail safely.", "a");

    system.kill("a"); // the hot standby
    awaitHeadline(alone, "b");
  }
}
