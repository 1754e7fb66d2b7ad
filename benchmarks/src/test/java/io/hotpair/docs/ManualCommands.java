package io.hotpair.docs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Extracts the commands from the README, the manual and the modules' pages. A command is a line in
 * an indented block, or inline code of the form {@code ./hotpair ...}. Fenced blocks hold output,
 * diagrams and code, and are ignored.
 */
final class ManualCommands {
  private static final Pattern INDENTED = Pattern.compile(" {4,}\\S.*");
  private static final Pattern COMMENT = Pattern.compile("\\s+# .*$");
  private static final Pattern IN_TEXT =
      Pattern.compile("`((?:cd /tmp && )?[./a-z]*/hotpair [^`]+)`");

  /**
   * Matches lines that are not commands. A setting has spaces only around its equals sign and in
   * lists, and a line of code ends with a semicolon.
   */
  private static final Pattern SETTING = Pattern.compile("[A-Za-z.]+( = |=)(\\S+, )*\\S+|.*;");

  private final String page;
  private final List<ManualCommand> found = new ArrayList<>();
  private final StringBuilder open = new StringBuilder();
  private boolean isFenced;
  private boolean isPrompted;

  private ManualCommands(String page) {
    this.page = page;
  }

  /** Returns the commands of all pages, in order. */
  static List<ManualCommand> read(Path home) throws IOException {
    List<Path> pages =
        new ArrayList<>(List.of(home.resolve("README.md"), home.resolve("CONTRIBUTING.md")));
    for (String directory :
        List.of("transport", "journal", "engine", "engine/samples", "benchmarks")) {
      try (Stream<Path> files = Files.list(home.resolve(directory))) {
        files.filter(file -> file.toString().endsWith(".md")).sorted().forEach(pages::add);
      }
    }
    pages.addAll(manual(home.resolve("docs")));
    List<ManualCommand> all = new ArrayList<>();
    for (Path page : pages) {
      all.addAll(of(home.relativize(page).toString(), Files.readAllLines(page)));
    }
    return all;
  }

  /**
   * Returns every page of the manual by file name, with the runbooks and the example last. The
   * pages share one workspace, so their order must not depend on how they are grouped.
   */
  private static List<Path> manual(Path docs) throws IOException {
    Set<Path> last = Set.of(docs.resolve("paged"), docs.resolve("positions"));
    try (Stream<Path> files = Files.walk(docs)) {
      return files
          .filter(file -> file.toString().endsWith(".md"))
          .sorted(
              Comparator.comparing((Path file) -> last.contains(file.getParent()))
                  .thenComparing(Path::getFileName))
          .toList();
    }
  }

  /** Returns the commands of one page. */
  static List<ManualCommand> of(String page, List<String> lines) {
    ManualCommands commands = new ManualCommands(page);
    for (int i = 0; i < lines.size(); i++) {
      commands.onLine(i + 1, lines.get(i));
    }
    return commands.found;
  }

  private void onLine(int number, String line) {
    String text = line.stripLeading(); // a fence in a list is indented
    if (text.startsWith("```")) {
      isFenced = !isFenced;
    } else if (isFenced) {
      if (text.startsWith("./hotpair ") || text.startsWith("mvn ")) {
        throw new AssertionError(
            page + ":" + number + ": indent commands by four blanks, without a fence: " + line);
      }
    } else if (INDENTED.matcher(line).matches()) {
      onCode(number, line.strip());
    } else {
      isPrompted = false;
      IN_TEXT.matcher(line).results().forEach(span -> add(number, span.group(1)));
    }
  }

  /**
   * Handles a line of an indented block. If the block has prompts, lines without a prompt are
   * output.
   */
  private void onCode(int number, String line) {
    isPrompted |= line.startsWith("$ ");
    if (isPrompted && !line.startsWith("$ ")) {
      return;
    }
    String code = COMMENT.matcher(isPrompted ? line.substring(2) : line).replaceFirst("");
    open.append(open.isEmpty() ? "" : "\n").append(code);
    if (code.endsWith("\\") || isQuoteOpen()) {
      return;
    }
    String whole = open.toString().replace("\\\n", "");
    open.setLength(0);
    if (!SETTING.matcher(whole).matches()) {
      add(number, whole);
    }
  }

  private boolean isQuoteOpen() {
    char quote = 0;
    for (int i = 0; i < open.length(); i++) {
      char next = open.charAt(i);
      if (quote == 0 && (next == '\'' || next == '"')) {
        quote = next;
      } else if (next == quote) {
        quote = 0;
      }
    }
    return quote != 0;
  }

  private void add(int number, String text) {
    found.add(new ManualCommand(page, number, text));
  }
}
