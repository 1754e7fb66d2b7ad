package io.hotpair.benchmarks.page;

import io.hotpair.engine.process.CommandException;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** A source checkout, with the results page, its stored results and the README. */
public final class Checkout {
  private static final String README = "README.md";

  private final Path home;
  private final ResultStore store;

  /** Opens the checkout in the given directory. */
  public Checkout(Path directory) {
    home = directory.toAbsolutePath().normalize();
    store = new ResultStore(home.resolve("docs/results"));
    if (!Files.exists(home.resolve(README))
        || !Files.exists(home.resolve(SectionRunner.LAUNCHER))) {
      throw new CommandException(
          home + " is not a checkout of Hotpair. Run this command in the checkout's root");
    }
  }

  /** Returns the sections that have no stored result, or whose command failed. */
  public Set<Section> unfinished() {
    Set<Section> sections = EnumSet.allOf(Section.class);
    Map<Section, SectionResult> stored = store.read(sections);
    sections.removeIf(it -> stored.containsKey(it) && stored.get(it).failure().isEmpty());
    return sections;
  }

  /**
   * Measures the given sections again, and keeps the results of all others. The page is rewritten
   * after each section. A section that fails does not stop the others.
   *
   * @return the sections that failed
   * @throws CommandException if the kept results are from another commit or machine
   */
  public List<Section> measure(
      Set<Section> sections, Profile profile, Inputs inputs, PrintWriter out) throws IOException {
    Origin origin = Origin.of(home);
    List<Section> possible =
        sections.stream()
            .filter(each -> each != Section.RECORDED || inputs.orders().isPresent())
            .toList();
    if (possible.isEmpty() && !sections.isEmpty()) {
      throw new CommandException(
          "only the section 'recorded' is to be measured, and it needs --orders");
    }
    Set<Section> kept = EnumSet.allOf(Section.class);
    kept.removeAll(sections);
    requireOrigin(origin, store.read(kept));
    ReadmeResults.requireBlock(Files.readString(home.resolve(README)));
    for (Section section : sections) {
      store.delete(section);
    }
    write();
    if (possible.size() < sections.size()) {
      out.println(Section.RECORDED + ": skipped, because it needs --orders");
    }
    SectionRunner runner = new SectionRunner(home, profile, inputs, out);
    List<Section> failed = new ArrayList<>();
    for (Section section : possible) {
      if (!Origin.of(home).equals(origin)) {
        throw new CommandException(
            "the code changed during the run, so the remaining sections were not measured. Undo"
                + " the change and use --resume, or measure all sections again");
      }
      long startNs = System.nanoTime();
      SectionResult result = runner.run(section, origin);
      store.write(section, result);
      write();
      long seconds = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNs);
      boolean isOk = result.failure().isEmpty();
      out.println(section + (isOk ? ": done" : ": FAILED") + " after " + seconds + " s");
      out.flush();
      if (!isOk) {
        failed.add(section);
      }
    }
    return failed;
  }

  private static void requireOrigin(Origin origin, Map<Section, SectionResult> results) {
    results.forEach((section, result) -> {
      if (!result.origin().equals(origin)) {
        throw new CommandException(
            "the stored section '"
                + section
                + "' was measured with "
                + result.origin().differenceFrom(origin)
                + ". One page cannot mix them, so nothing was changed. Measure all sections"
                + " with ./hotpair bench results");
      }
    });
  }

  /** Rewrites the page, its plots and the README's table from the stored results. */
  public void write() throws IOException {
    Map<Path, String> files = render();
    for (Section section : Section.values()) {
      Files.deleteIfExists(home.resolve("docs").resolve(ResultsPage.plotOf(section)));
    }
    for (Map.Entry<Path, String> file : files.entrySet()) {
      Files.createDirectories(file.getKey().getParent());
      Files.writeString(file.getKey(), file.getValue());
    }
  }

  /** Returns the content that each generated file must have. */
  Map<Path, String> render() throws IOException {
    Map<Section, SectionResult> results = store.read(EnumSet.allOf(Section.class));
    results.values().stream().findFirst().ifPresent(it -> requireOrigin(it.origin(), results));
    Map<Path, String> files = new LinkedHashMap<>();
    ResultsPage.render(results)
        .forEach((name, content) -> files.put(home.resolve("docs").resolve(name), content));
    Path readme = home.resolve(README);
    files.put(readme, ReadmeResults.update(Files.readString(readme), results));
    return files;
  }
}
