package io.hotpair.docs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Checks that every method in the code tour exists, and that each path visits only a few classes.
 */
class TourTest {
  private static final Path HOME = Path.of(System.getProperty("hotpair.home", ".."));
  private static final Pattern STEP = Pattern.compile("`([A-Z][A-Za-z]*)\\.([a-z][A-Za-z]*)`");
  private static final int MOST_CLASSES = 15;

  @Test
  void shouldNameOnlyMethodsThatExist() throws IOException {
    List<String> missing = new ArrayList<>();
    Map<String, Path> sources = sources();
    for (MatchResult step : steps(tour())) {
      Path source = sources.get(step.group(1));
      Pattern declaration = Pattern.compile("(?m)^  [^/*]*\\b" + step.group(2) + "\\(");
      if (source == null || !declaration.matcher(Files.readString(source)).find()) {
        missing.add(step.group());
      }
    }
    assertEquals(List.of(), missing);
  }

  @Test
  void shouldPassFewClasses() throws IOException {
    String[] ways = tour().split("\n## One ", -1);
    assertEquals(3, ways.length, "an introduction, an operation and a failover");
    for (int i = 1; i < ways.length; i++) {
      long classes = steps(ways[i]).stream().map(step -> step.group(1)).distinct().count();
      assertTrue(classes > 0 && classes <= MOST_CLASSES, classes + " classes: " + ways[i]);
    }
  }

  private static String tour() throws IOException {
    String page = Files.readString(HOME.resolve("engine/README.md"));
    return page.substring(0, page.indexOf("\n## Modules"));
  }

  private static List<MatchResult> steps(String text) {
    return STEP.matcher(text).results().toList();
  }

  private static Map<String, Path> sources() throws IOException {
    try (Stream<Path> files = Files.walk(HOME)) {
      return files
          .filter(file -> file.toString().contains("/src/main/java/"))
          .filter(file -> file.toString().endsWith(".java"))
          .filter(file -> !file.endsWith("package-info.java"))
          .collect(
              Collectors.toMap(
                  file -> file.getFileName().toString().replace(".java", ""),
                  file -> file,
                  (one, other) -> one));
    }
  }
}
