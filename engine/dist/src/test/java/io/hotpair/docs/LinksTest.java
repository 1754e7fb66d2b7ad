package io.hotpair.docs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Every link into the manual must lead to an existing file and anchor. */
public class LinksTest {
  private static final Path HOME = Path.of(System.getProperty("hotpair.home", ".."));
  private static final Path DOCS = HOME.resolve("docs");
  private static final Pattern RELATIVE_LINK = Pattern.compile("\\]\\(([^)#:]*)(?:#([^)]*))?\\)");
  private static final Pattern PAGE_REFERENCE =
      Pattern.compile("docs/([\\w/-]+\\.md)(?:#([\\w-]+))?");
  private static final Pattern FENCED_BLOCK = Pattern.compile("(?ms)^```.*?^```");
  private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.*)$");
  private static final Pattern SHIPPED_TEXT =
      Pattern.compile(".*\\.(java|xml|yml|json|html|js|service|properties)");

  @Test
  void shouldResolveEveryRelativeLinkInThePages() throws IOException {
    assertLinksResolve(HOME, ReadmeTest.documents());
  }

  /** Checks that every relative link of the pages leads to a file and anchor below the root. */
  public static void assertLinksResolve(Path root, List<Path> pages) throws IOException {
    List<String> dead = new ArrayList<>();
    for (Path page : pages) {
      for (MatchResult link : RELATIVE_LINK.matcher(Files.readString(page)).results().toList()) {
        Path target = link.group(1).isEmpty() ? page : page.resolveSibling(link.group(1));
        if (!target.normalize().startsWith(root.normalize()) || !exists(target, link.group(2))) {
          dead.add(root.relativize(page) + ": " + link.group());
        }
      }
    }
    assertEquals(List.of(), dead);
  }

  @Test
  void shouldResolveEveryPageThatMessagesAlertsAndExamplesName() throws IOException {
    List<String> dead = new ArrayList<>();
    int references = 0;
    for (Path file : shippedFiles()) {
      for (MatchResult page : PAGE_REFERENCE.matcher(Files.readString(file)).results().toList()) {
        references++;
        if (!exists(DOCS.resolve(page.group(1)), page.group(2))) {
          dead.add(HOME.relativize(file) + ": " + page.group());
        }
      }
    }
    assertEquals(List.of(), dead);
    assertTrue(references > 0, "the alert rules name their runbooks");
  }

  @Test
  void shouldListEveryPageInTheIndex() throws IOException {
    String index = Files.readString(DOCS.resolve("README.md"));
    List<String> unlisted =
        ReadmeTest.files(DOCS, ".md").stream()
            .map(file -> DOCS.relativize(file).toString())
            .filter(name -> !name.equals("README.md"))
            .filter(name -> !name.startsWith("paged/")) // PagedTest checks the list of runbooks.
            .filter(name -> !index.contains("](" + name + ")"))
            .toList();
    assertEquals(List.of(), unlisted, "pages without a row in docs/README.md");
  }

  /** Checks the file and, unless it is null, the anchor: a heading or an explicit id. */
  private static boolean exists(Path file, String anchor) throws IOException {
    if (anchor == null || !Files.exists(file)) {
      return Files.exists(file);
    }
    String text = FENCED_BLOCK.matcher(Files.readString(file)).replaceAll("");
    return text.contains("<a id=\"" + anchor + "\">")
        || HEADING.matcher(text).results().anyMatch(found -> slug(found.group(1)).equals(anchor));
  }

  /** Returns the anchor that GitHub generates for a heading. */
  private static String slug(String heading) {
    return heading.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9_ -]", "").replace(' ', '-');
  }

  /** Returns the main sources, alert rules, units and example settings. */
  private static List<Path> shippedFiles() throws IOException {
    List<Path> files = new ArrayList<>(List.of(HOME.resolve("hotpair")));
    for (String root : List.of("transport", "journal", "engine", "benchmarks", "docs")) {
      Files.walkFileTree(
          HOME.resolve(root),
          new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes unused) {
              return directory.endsWith("target") || directory.endsWith("src/test")
                  ? FileVisitResult.SKIP_SUBTREE
                  : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes unused) {
              if (SHIPPED_TEXT.matcher(file.getFileName().toString()).matches()) {
                files.add(file);
              }
              return FileVisitResult.CONTINUE;
            }
          });
    }
    return files;
  }
}
