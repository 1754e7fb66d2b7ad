package io.hotpair.engine.lab.simulator;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/** Sums up PIT's XML report by area, and lists the surviving mutants. */
final class MutationReport {
  private final List<Mutant> mutants = new ArrayList<>();
  private final List<Path> sources;

  private record Mutant(
      String type, int line, String change, String status, boolean isKilled, String killer) {}

  MutationReport(Path xml, List<Path> sources)
      throws IOException, ParserConfigurationException, SAXException {
    this.sources = sources;
    NodeList all =
        DocumentBuilderFactory.newInstance()
            .newDocumentBuilder()
            .parse(xml.toFile())
            .getElementsByTagName("mutation");
    for (int i = 0; i < all.getLength(); i++) {
      Element mutation = (Element) all.item(i);
      mutants.add(
          new Mutant(
              text(mutation, "mutatedClass"),
              Integer.parseInt(text(mutation, "lineNumber")),
              text(mutation, "description"),
              mutation.getAttribute("status"),
              Boolean.parseBoolean(mutation.getAttribute("detected")),
              text(mutation, "killingTest")));
    }
    mutants.sort(Comparator.comparing(Mutant::type).thenComparingInt(Mutant::line));
  }

  private static String text(Element parent, String tag) {
    return parent.getElementsByTagName(tag).item(0).getTextContent();
  }

  long killed() {
    return mutants.stream().filter(Mutant::isKilled).count();
  }

  String describe(List<MutationArea> areas) throws IOException {
    StringBuilder text = new StringBuilder();
    for (MutationArea area : areas) {
      List<Mutant> own = mutants.stream().filter(it -> area.contains(it.type())).toList();
      text.append(
          String.format(
              Locale.ROOT,
              "%s: %d mutants, %d killed (%d by a simulation run, %d by a timeout)%n",
              area.name(),
              own.size(),
              own.stream().filter(Mutant::isKilled).count(),
              own.stream()
                  .filter(it -> it.killer().contains(MutationSeeds.class.getName()))
                  .count(),
              own.stream().filter(it -> it.status().equals("TIMED_OUT")).count()));
    }
    for (Mutant mutant : mutants) {
      if (!mutant.isKilled()) {
        text.append('\n').append(describe(mutant));
      }
    }
    return text.toString();
  }

  private String describe(Mutant mutant) throws IOException {
    String name = mutant.type().replaceAll("\\$.*", "").replace('.', '/') + ".java";
    Path file =
        sources.stream()
            .map(root -> root.resolve(name))
            .filter(Files::exists)
            .findFirst()
            .orElseThrow();
    return String.format(
        Locale.ROOT,
        "%s:%d  %s: %s%n    %s",
        file.getFileName(),
        mutant.line(),
        mutant.status(),
        mutant.change(),
        Files.readAllLines(file).get(mutant.line() - 1).strip());
  }
}
