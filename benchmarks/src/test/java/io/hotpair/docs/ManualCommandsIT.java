package io.hotpair.docs;

import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.testing.TestFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/**
 * Runs the commands from the README and the manual in page order, with minimal load, so that a
 * reader can rely on copying them. {@link SmallerCommands} defines how commands are adapted, and
 * which commands are only parsed.
 */
class ManualCommandsIT {
  private static final Path HOME = TestFiles.HOME.toAbsolutePath().normalize();

  /**
   * Selects the commands to run by searching "page:line: command". By default, all commands run.
   */
  private static final Pattern ONLY = Pattern.compile(System.getProperty("manual.commands", ""));

  /** This page's commands are only parsed, because they ran when the page was generated. */
  private static final String RESULTS = "docs/results.md";

  private static final List<String> PAIR =
      List.of(
          "rm -rf watchdog node-0 node-1",
          "./hotpair watchdog --config watchdog.properties --create",
          "./hotpair node --config node.properties");

  /** These pages need a running pair. Their commands run last, and share one pair. */
  private static final Pattern WITH_PAIR =
      Pattern.compile("docs/(operate/monitoring\\.md|paged/.*)");

  /**
   * The commands to run after a given command, such as starting the second node and sending orders.
   */
  private static final Map<String, List<String>> AFTER =
      Map.of(
          "./hotpair node --config node.properties",
          List.of(
              "./hotpair node --config node-1.properties",
              "./hotpair load --config client.properties"),
          "./hotpair node --system trading.properties --host a",
          List.of(
              "./hotpair node --system trading.properties --host b",
              "./hotpair load --system trading.properties --component risk"));

  @TempDir private static Path directory;
  private static ManualWorkspace place;

  private final Set<String> done = new HashSet<>();
  private String page = "";

  @BeforeAll
  static void prepare() throws IOException {
    place = new ManualWorkspace(HOME, directory);
  }

  @AfterAll
  static void end() {
    place.close();
  }

  @TestFactory
  Stream<DynamicTest> shouldRunWhatThePagesShow() throws IOException {
    List<ManualCommand> commands = ManualCommands.read(HOME);
    assertTrue(commands.size() > 50, () -> "too few: " + commands);
    return commands.stream()
        .filter(command -> ONLY.matcher(command.toString()).find())
        .sorted(Comparator.comparing(ManualCommandsIT::needsPair))
        .map(command -> DynamicTest.dynamicTest(command.toString(), () -> run(command)));
  }

  private static boolean needsPair(ManualCommand command) {
    return WITH_PAIR.matcher(command.page()).matches();
  }

  private void run(ManualCommand command) throws IOException {
    String next = needsPair(command) ? WITH_PAIR.pattern() : command.page();
    if (!page.equals(next)) {
      page = next;
      place.endServers();
      if (needsPair(command)) {
        for (String before : PAIR) {
          run(before);
        }
      }
    }
    if (page.equals(RESULTS)) {
      look(place.words(command.text()));
    } else {
      run(SmallerCommands.here(command.text()));
    }
  }

  private void run(String text) throws IOException {
    boolean isHotpair = text.contains("./hotpair ");
    if (isHotpair) {
      look(place.words(text));
    }
    if (SmallerCommands.isElsewhere(text)) {
      if (!isHotpair) {
        place.run("bash -n <<'COMMAND'\n" + text + "\nCOMMAND");
      }
      return;
    }
    if (text.contains(SmallerCommands.JOURNALS + "/")) {
      run("./hotpair drill");
    }
    String small = SmallerCommands.small(text);
    boolean isServer = SmallerCommands.isServer(small);
    boolean isForServers = SmallerCommands.isOfPair(small);
    if (!done.add(isServer || isForServers ? page + small : small)) {
      return;
    }
    if (isServer) {
      place.serve(small);
    } else if (isForServers) {
      place.ask(small);
    } else {
      place.run(small);
    }
    for (String behind : AFTER.getOrDefault(text, List.of())) {
      run(behind);
    }
  }

  /** Checks that a command and its options exist, without running it. */
  private static void look(String[] words) {
    CommandLine line = CommandLoop.line(words);
    String[] arguments = CommandLoop.arguments(words);
    if (Stream.of(arguments).allMatch(word -> word.matches("[a-z]+"))) {
      for (String word : arguments) {
        line = line.getSubcommands().get(word);
        assertNotNull(line, () -> "no command: " + String.join(" ", words));
      }
    } else {
      line.parseArgs(arguments);
    }
  }
}
