package io.hotpair.engine.lab.simulator;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/** Sums up JaCoCo's XML report without assertions, because no correct run can make one fail. */
final class BranchCoverage {
  private static final Pattern ASSERTION =
      Pattern.compile("\\s*(assert\\b|Invariants\\.check\\().*");

  private final List<Line> lines = new ArrayList<>();

  private record Line(String folder, String text, int covered, int missed) {}

  /** Reads the packages under {@code root} that have sources, which leaves out generated codecs. */
  BranchCoverage(Path xml, String root, Path sources)
      throws IOException, ParserConfigurationException, SAXException {
    DocumentBuilderFactory factory = DocumentBuilderFactory.newInstance();
    factory.setFeature("http://apache.org/xml/features/nonvalidating/load-external-dtd", false);
    Element report = factory.newDocumentBuilder().parse(xml.toFile()).getDocumentElement();
    for (Element file : elements(report, "sourcefile")) {
      String folder = ((Element) file.getParentNode()).getAttribute("name");
      Path source = sources.resolve(folder).resolve(file.getAttribute("name"));
      if (folder.startsWith(root) && Files.exists(source)) {
        add(folder, file, Files.readAllLines(source));
      }
    }
  }

  private void add(String folder, Element file, List<String> source) {
    BitSet assertions = assertionsIn(source);
    for (Element line : elements(file, "line")) {
      int number = number(line, "nr");
      if (!assertions.get(number - 1)) {
        String text =
            file.getAttribute("name") + ":" + number + "  " + source.get(number - 1).strip();
        lines.add(new Line(folder, text, number(line, "cb"), number(line, "mb")));
      }
    }
  }

  private static BitSet assertionsIn(List<String> source) {
    BitSet assertions = new BitSet();
    for (int i = 0; i < source.size(); i++) {
      boolean continues = i > 0 && assertions.get(i - 1) && !source.get(i - 1).contains(";");
      assertions.set(i, continues || ASSERTION.matcher(source.get(i)).matches());
    }
    return assertions;
  }

  private static List<Element> elements(Element parent, String name) {
    NodeList found = parent.getElementsByTagName(name);
    return IntStream.range(0, found.getLength()).mapToObj(i -> (Element) found.item(i)).toList();
  }

  private static int number(Element line, String attribute) {
    return Integer.parseInt(line.getAttribute(attribute));
  }

  double percent() {
    return 100.0 * covered(lines) / branches(lines);
  }

  private static int covered(List<Line> some) {
    return some.stream().mapToInt(Line::covered).sum();
  }

  private static int branches(List<Line> some) {
    return covered(some) + some.stream().mapToInt(Line::missed).sum();
  }

  /** Returns the total, the share of each package, and every line with a missed branch. */
  String report() {
    StringBuilder text = new StringBuilder(summary("total", lines));
    lines.stream()
        .collect(Collectors.groupingBy(Line::folder, TreeMap::new, Collectors.toList()))
        .forEach((folder, some) -> text.append(summary(folder, some)));
    lines.stream()
        .filter(line -> line.missed() > 0)
        .forEach(line -> text.append(line.missed() + " missed in " + line.text() + "\n"));
    return text.toString();
  }

  private static String summary(String name, List<Line> some) {
    return branches(some) == 0
        ? ""
        : String.format(
            Locale.ROOT,
            "%5.1f %%  %4d of %4d branches  %s%n",
            100.0 * covered(some) / branches(some),
            covered(some),
            branches(some),
            name);
  }
}
