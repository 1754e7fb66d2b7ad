package io.hotpair.engine.operator.console;

import static io.hotpair.testing.TestFiles.HOME;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.testing.TestFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Every paging alert must have its own runbook. */
class PagedTest {
  private static final Pattern RULE = Pattern.compile("- alert: (\\w+)\n(?:(?! +- alert).*\n?)+");
  private static final Pattern PAGE = Pattern.compile("\n +page: (\\S+)\n");

  @Test
  void shouldHaveARunbookForEachPagingAlert() throws IOException {
    String rules = Files.readString(HOME.resolve("engine/dist/src/main/monitoring/alerts.yml"));
    String manual = Files.readString(HOME.resolve("docs/operate/operate.md"));
    Set<String> named = new TreeSet<>();
    for (MatchResult rule : RULE.matcher(rules).results().toList()) {
      Set<String> pages =
          PAGE.matcher(rule.group())
              .results()
              .map(page -> page.group(1))
              .collect(Collectors.toSet());
      assertEquals(rule.group().contains("severity: page") ? 1 : 0, pages.size(), rule.group());
      for (String page : pages) {
        String link = "[" + rule.group(1) + "](" + page.replaceFirst("docs/", "../") + ")";
        assertTrue(manual.contains(link), link);
      }
      named.addAll(pages);
    }
    Set<String> written =
        TestFiles.list(HOME.resolve("docs/paged"))
            .map(page -> HOME.relativize(page).toString())
            .collect(Collectors.toSet());
    assertEquals(written, named);
  }
}
