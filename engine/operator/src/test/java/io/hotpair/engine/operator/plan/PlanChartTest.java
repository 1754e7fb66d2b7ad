package io.hotpair.engine.operator.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.StringReader;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.InputSource;

class PlanChartTest {
  private static final HotSystem SYSTEM =
      new HotSystem(2, new Machine(8_640_000, 3_600), 1, new Machine(8_640_000, 60), 0, 0.02);

  private Document picture;

  @BeforeEach
  void draw() throws Exception {
    String svg = new PlanChart(SYSTEM).svg();
    picture =
        DocumentBuilderFactory.newInstance()
            .newDocumentBuilder()
            .parse(new InputSource(new StringReader(svg)));
  }

  private List<Element> elements(String name) {
    NodeList nodes = picture.getElementsByTagName(name);
    List<Element> elements = new ArrayList<>();
    for (int i = 0; i < nodes.getLength(); i++) {
      elements.add((Element) nodes.item(i));
    }
    return elements;
  }

  private static double number(Element element, String attribute) {
    return Double.parseDouble(element.getAttribute(attribute));
  }

  /** The height of a line at a place, from its points to the left and to the right. */
  private static double heightAt(Element line, double x) {
    double[][] points =
        Arrays.stream(line.getAttribute("points").split(" "))
            .map(
                point -> Arrays.stream(point.split(",")).mapToDouble(Double::parseDouble).toArray())
            .toArray(double[][]::new);
    int right = 1;
    while (points[right][0] < x) {
      right++;
    }
    double[] from = points[right - 1];
    double[] to = points[right];
    return from[1] + (to[1] - from[1]) * (x - from[0]) / (to[0] - from[0]);
  }

  @Test
  void shouldDrawALineForEachNumberOfReplicasUpToOneMore() {
    List<String> texts = elements("text").stream().map(Element::getTextContent).toList();
    assertEquals(3, elements("polyline").size());
    assertTrue(texts.containsAll(List.of("1 replica", "2 replicas", "3 replicas")), "" + texts);
  }

  @Test
  void shouldDrawWhatIsMoreAvailableHigher() {
    double x = number(elements("circle").get(0), "cx");
    List<Element> lines = elements("polyline");
    assertTrue(heightAt(lines.get(1), x) < heightAt(lines.get(0), x) - 50);
    assertTrue(heightAt(lines.get(2), x) < heightAt(lines.get(1), x) - 10);
  }

  @Test
  void shouldMarkTheSystemOnItsLine() {
    Element mark = elements("circle").get(0);
    assertEquals(
        heightAt(elements("polyline").get(1), number(mark, "cx")), number(mark, "cy"), 0.5);
  }
}
