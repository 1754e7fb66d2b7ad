package io.hotpair.engine.report;

import io.hotpair.engine.internal.text.JsonText;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Builds an HTML page of text and plots, from top to bottom. */
public final class ReportPage {
  private static final String STYLE =
      """
      :root { color-scheme: light dark }
      body { font: 15px/1.45 system-ui, sans-serif; max-width: 1100px; margin: 2em auto;
        padding: 0 1em }
      h2 { font-size: 1.05em; border-top: 1px solid #8888; padding-top: 1.2em;
        font-family: monospace; overflow-wrap: anywhere }
      .plot { width: 100%; height: 400px; margin: 1em 0; background: #fff }
      .alert { font-weight: bold; border-left: 4px solid #d33; padding-left: .8em }
      table { border-collapse: collapse; margin: 1em 0 }
      th, td { border-bottom: 1px solid #8888; padding: .3em .8em; text-align: left;
        vertical-align: top }
      pre { overflow-x: auto; font-size: 12px; background: #8882; padding: .8em }
      """;
  private static final String DRAW =
      """
      document.querySelectorAll('.plot').forEach(function (place) {
        var option = JSON.parse(place.nextElementSibling.textContent);
        echarts.init(place, null, { renderer: 'svg' }).setOption(option);
      });
      """;

  private final StringBuilder page = new StringBuilder(1 << 20);

  public ReportPage(String title, String introduction) {
    page.append("<!doctype html>\n<html lang=\"en\">\n<meta charset=\"utf-8\">\n");
    page.append("<meta name=\"viewport\" content=\"width=device-width\">\n");
    page.append("<title>").append(escaped(title)).append("</title>\n<style>\n").append(STYLE);
    page.append("</style>\n<h1>").append(escaped(title)).append("</h1>\n");
    text(introduction);
  }

  public void heading(String text) {
    page.append("<h2>").append(escaped(text)).append("</h2>\n");
  }

  public void text(String text) {
    page.append("<p>").append(escaped(text)).append("</p>\n");
  }

  /** Adds a paragraph that stands out. */
  public void alert(String text) {
    page.append("<p class=\"alert\">").append(escaped(text)).append("</p>\n");
  }

  /** Adds a list with bullets. */
  public void list(List<String> items) {
    page.append("<ul>\n");
    items.forEach(item -> page.append("<li>").append(escaped(item)).append("</li>\n"));
    page.append("</ul>\n");
  }

  /** Adds a table whose first row is the header. */
  public void table(List<List<String>> rows) {
    page.append("<table>\n");
    for (int i = 0; i < rows.size(); i++) {
      String tag = i == 0 ? "th>" : "td>";
      page.append("<tr>");
      rows.get(i).forEach(cell -> page.append('<' + tag + escaped(cell) + "</" + tag));
      page.append("</tr>\n");
    }
    page.append("</table>\n");
  }

  /** Adds a plot, unless it has no series. */
  public void plot(Plot plot) {
    if (!plot.hasSeries()) {
      return;
    }
    page.append("<div class=\"plot\"></div><script type=\"application/json\">");
    page.append(JsonText.of(plot.option()).replace("<", "\\u003c")).append("</script>\n");
  }

  /** Adds preformatted text. */
  public void lines(String lines) {
    page.append("<pre>").append(escaped(lines)).append("</pre>\n");
  }

  /** Adds preformatted text in a collapsed section with the given summary. */
  public void details(String summary, String lines) {
    page.append("<details><summary>").append(escaped(summary)).append("</summary>\n");
    lines(lines);
    page.append("</details>\n");
  }

  private static String escaped(String text) {
    return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
  }

  public String html() {
    String script = new String(PageParts.plots(), StandardCharsets.UTF_8);
    page.append("<script>").append(script.replace("</script", "<\\/script")).append("</script>\n");
    page.append("<script>\n").append(DRAW).append("</script>\n</html>\n");
    return page.toString();
  }
}
