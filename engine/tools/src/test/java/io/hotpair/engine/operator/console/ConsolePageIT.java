package io.hotpair.engine.operator.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.testing.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the console's page in a browser on another host while processes fail. */
class ConsolePageIT {
  private static final Pattern HEADLINE = Pattern.compile("<h1>(.*?)</h1>");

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

  private void awaitHeadline(String expected, String host) {
    Await.COMMANDS.state(() -> headline(host), expected::equals);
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
