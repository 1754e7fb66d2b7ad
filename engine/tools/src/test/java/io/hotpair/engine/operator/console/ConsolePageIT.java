package io.hotpair.engine.operator.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.testing.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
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
  private static final Pattern ROW =
      Pattern.compile(">([a-z ]+)</th>" + "<td[^>]*>([\\d.,]+) µs</td>".repeat(3));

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
    return browse(system.address(host) + "/");
  }

  private String browse(String address) {
    return system.see(
        "chromium",
        "--headless=new",
        "--no-sandbox",
        "--disable-gpu",
        "--user-data-dir=" + directory.resolve("browser"),
        "--virtual-time-budget=6000",
        "--dump-dom",
        "http://" + address);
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
  void shouldShowTheClocksButNoOperationsFromBeforeTheWindow() {
    awaitHeadline("matching: a is primary, b is a hot standby: either host can fail safely.", "a");
    system.load(64 * 30);

    String page = page("a");
    for (String node : List.of("a", "b")) {
      String metrics = browse(system.address(node) + "/metrics");
      Matcher samples = find("hotpair_stage_seconds_count\\S*\"waiting\"} (\\d+)", metrics);
      assertEquals(30, Integer.parseInt(samples.group(1)), 3);
      find("matching: no sampled operations on " + node + " in the last [1-6] s", page);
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

  @Test
  void shouldShowTheStagesAndTheRoundTripOfAGateway() throws IOException {
    ShownSystem.assumeInstalled("python3");
    awaitHeadline("matching: a is primary, b is a hot standby: either host can fail safely.", "a");
    system.startGateway();
    system.startGatewayClient();

    String page = Await.COMMANDS.state(() -> page("a"), it -> it.split(">Stage<", -1).length == 4);
    List<String> stages = List.of("waiting", "journal", "commit", "service", "answer");
    for (String node : List.of("a", "b")) {
      assertEquals(stages, rowsOf("on " + node, page));
    }
    assertEquals(List.of("round trip"), rowsOf("at gateway " + system.gatewayAddress(), page));

    system.kill("gateway");
    find("Gateway " + system.gatewayAddress() + ": unreachable", page("a"));
  }

  /** Returns the names of a table's rows, and checks that their times are consistent. */
  private static List<String> rowsOf(String where, String page) {
    String caption = "matching: ([\\d,]+) sampled operations " + where + " in the last [1-6] s";
    Matcher table = find(caption + "(.*?)</table>", page);
    List<String> names = new ArrayList<>();
    for (Matcher row = ROW.matcher(table.group(2)); row.find(); ) {
      names.add(row.group(1));
      double mean = number(row.group(2));
      double median = number(row.group(3));
      assertTrue(median <= number(row.group(4)), row.group());
      // Half of the samples exceed the lower bound of the median's bucket, if it is not the first.
      assertTrue(mean > 0 && (median <= 10 || mean >= median / 5), row.group());
    }
    return names;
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
