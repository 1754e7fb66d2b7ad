package io.hotpair.engine.config;

import static io.hotpair.testing.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests settings as people write and save them. A misread directory would start an empty node. */
class SettingsFileTest {
  private static final String HOME = System.getProperty("user.home");

  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "\"/data/n1\"|/data/n1",
        "'/data/n1'|/data/n1",
        "\"/data/n1   # journal\"|/data/n1   # journal",
        "\"/data/~ $HOME ;\"|/data/~ $HOME ;",
        "\"/data/6\"\" disk\"|/data/6\" disk",
        "'it''s'|it's",
        "'\"'|\"",
        "/data/n1\t |/data/n1",
        "\u00a0/data/n1\u00a0\u200b|/data/n1",
        "/data/my journal|/data/my journal",
        "/data/n1#2|/data/n1#2",
        "/data/n1;2~|/data/n1;2~",
        "//data//n1|//data//n1",
        "/data/b\u00f6rse|/data/b\u00f6rse",
      })
  void shouldParseTheIntendedDirectory(String text, String meant) throws IOException {
    assertEquals(meant, load("hotpair.dir = " + text).get(Setting.DIR));
    assertEquals(
        meant, Settings.defaults().withWritten("hotpair.dir", text).get(Setting.DIR), "--set");
  }

  @ParameterizedTest
  @CsvSource({
    "REGISTER_CREATE, TRUE, true",
    "REGISTER_CREATE, Yes, true",
    "VOLUME_SINGLE, off, false",
    "DURABILITY, FORCED, forced",
    "DURABILITY, Forced_When_Alone, forced-when-alone",
    "CLUSTER, ON, ON"
  })
  void shouldAcceptAnySpellingOfAChoice(Setting setting, String text, String meant)
      throws IOException {
    assertEquals(meant, load(setting.key() + " = " + text).checked(setting));
    assertEquals(meant, Settings.builder().set(setting, text).build().get(setting));
  }

  @Test
  void shouldReadALongQuotedValue() throws IOException {
    String path = "lib/a.jar:".repeat(5_000);
    assertEquals(path, load("hotpair.service.jar = '" + path + "'").get(Setting.SERVICE_JAR));
  }

  @Test
  void shouldFindTheHomeDirectory() throws IOException {
    assertEquals(HOME + "/hotpair", load("hotpair.dir = ~/hotpair").get(Setting.DIR));
    assertEquals(HOME, load("hotpair.aeron.dir = ~").get(Setting.AERON_DIR));
    assertEquals("~/x", load("hotpair.cluster = ~/x").get(Setting.CLUSTER));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "/data/n1   # journal|a line of its own|/data/n1   # journal",
        "/data/n1\t; journal|a line of its own|/data/n1\t; journal",
        "/data/n1 // journal|a line of its own|/data/n1 // journal",
        "/data/n1\u00a0# journal|a line of its own|/data/n1\u00a0# journal",
        "# journal|a line of its own|# journal",
        "\"/data/n1\" # journal|a line of its own|\"\"/data/n1\"\" # journal",
        "/data/n1;|a line of its own|/data/n1;",
        "\"/data/n1|same straight quote at both ends|\"\"/data/n1",
        "/data/n1'|same straight quote at both ends|/data/n1'",
        "\u201c/data/n1\u201d|same straight quote at both ends|\u201c/data/n1\u201d",
        "~trader/n1|only ~/ is expanded|~trader/n1",
        "$HOME/n1|variables are not expanded|$HOME/n1",
        "/data/${NODE}|variables are not expanded|/data/${NODE}",
      })
  void shouldRejectUnsupportedSyntaxAndGiveTheRemedy(String text, String why, String quoted)
      throws IOException {
    String refused = refuse("hotpair.dir = " + text, why, "hotpair.dir");
    assertTrue(refused.endsWith(", write \"" + quoted + '"'), refused);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "\"\"", " \t"})
  void shouldNotTakeTheWorkingDirectoryForAnEmptyValue(String text) throws IOException {
    refuse("hotpair.dir = " + text, "is empty", "hotpair-data", "write . for");
    assertEquals("", load("hotpair.aeron.dir = " + text).get(Setting.AERON_DIR));
  }

  @Test
  void shouldReportAnUnescapedBackslash() throws IOException {
    refuse("hotpair.dir = /data\\new", "control character", "backslash twice");
  }

  @Test
  void shouldRefuseIfADirectoryWithTheLiteralNameExists() throws IOException {
    Path namesake = Path.of("'" + directory.getFileName() + "'");
    Files.createDirectory(namesake);
    try {
      refuse(
          "hotpair.dir = " + namesake,
          "hotpair.dir = " + namesake + " (",
          "means " + directory.getFileName() + ", but",
          "write \"" + namesake.toAbsolutePath() + '"');
      String whole = "hotpair.dir = \"" + namesake.toAbsolutePath() + '"';
      assertEquals(namesake.toAbsolutePath().toString(), load(whole).get(Setting.DIR));
    } finally {
      Files.delete(namesake);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "\ufeff"})
  void shouldReadAnyLineEndsWithOrWithoutAByteOrderMark(String mark) throws IOException {
    String text = "hotpair.node.id = 1\r\n# comment\r\n\r\nhotpair.dir\u00a0= /data/b\u00f6rse\r\n";
    for (String start : List.of(mark, mark + "# comment\r\n")) {
      Settings settings = load(start + text);
      assertEquals("1", settings.get(Setting.NODE_ID));
      assertEquals("/data/b\u00f6rse", settings.get(Setting.DIR));
    }
    assertEquals("/data/n1", load(mark + "hotpair.dir=/data/n1\r").get(Setting.DIR));
  }

  @ParameterizedTest
  @CsvSource({"ISO-8859-1, b\u00f6rse", "UTF-16, a", "UTF-16LE, a", "UTF-16BE, a", "UTF-32, a"})
  void shouldNameAnotherEncodingAsTheCause(Charset charset, String name) {
    byte[] bytes = ("hotpair.dir=" + name + "\r\n").getBytes(charset);
    assertContains(
        assertThrows(SettingsException.class, () -> load(bytes)).getMessage(), "save it as UTF-8");
  }

  @ParameterizedTest
  @ValueSource(strings = {"/data/n1", "~", " a # b ", "\"x\"", "'", "a\"b", "C:\\new", "\u2028"})
  void shouldRoundTripThroughAFile(String name) throws IOException {
    Path file = directory.resolve("stored.properties");
    Settings settings = Settings.defaults().with(Setting.DIR, name).with(Setting.MTU, 8192);
    assertEquals(name, settings.get(Setting.DIR));
    settings.store(file);
    assertEquals(name, Settings.load(file).get(Setting.DIR));
    assertEquals("8192", Settings.load(file).get(Setting.MTU));
    assertEquals(
        name.strip(), Settings.defaults().with("hotpair.dir", name).get(Setting.DIR), "embedded");
  }

  @ParameterizedTest
  @EnumSource(names = {"MTU", "RING_SIZE", "HEARTBEAT_INTERVAL_US", "WARM_UP"})
  void shouldStoreAGivenDefaultThatOverridesAnAutomaticValue(Setting setting) throws IOException {
    Path file = directory.resolve("stored.properties");
    Settings.defaults().with(setting, setting.defaultValue()).store(file);
    assertTrue(Settings.load(file).isGiven(setting));
  }

  @Test
  void shouldUseTheLastOfARepeatedKeyAndWarn() throws IOException {
    Settings settings =
        load("hotpair.dir=/a\nhotpair.dir\u200b=/b\nhotpair.dir: /c").with(Setting.MTU, 8192);
    assertEquals("/c", settings.get(Setting.DIR));
    assertEquals(Map.of("hotpair.dir", List.of("/a", "/b", "/c")), settings.repeatedKeys());
    assertContains(settings.warnings().get(0), "node.properties sets hotpair.dir more than once");
    assertEquals(List.of(), settings.inEffect().warnings());
  }

  @ParameterizedTest
  @ValueSource(strings = {"2=c 3=d", "2=c;3=d", "2=c3=d"})
  void shouldWarnOfAMissingCommaBetweenHosts(String hosts) throws IOException {
    assertContains(
        load("hotpair.observers=" + hosts).warnings().get(0), "'" + hosts + "' as one host");
    assertEquals(List.of(), load("hotpair.observers = 2 = c, 3=d").warnings());
  }

  @Test
  void shouldReadASystemFileByTheSameRules() throws IOException {
    String text =
        "system.components=x\nsystem.hosts=a=h1,\\\n#b=h2,\\\nc=h3,\\\n#d=h4\nsystem.components=y";
    SystemSettings system = SystemSettings.load(Files.writeString(directory.resolve("s"), text));
    assertEquals(List.of("a", "c"), system.hosts());
    assertContains(system.component("y").warnings().get(0), "system.components more than once");
  }

  @ParameterizedTest
  @ValueSource(strings = {"/n\\\n  #1", "\"/n\\\r\n#1\"", "/n#1\\", "/n#1\n\u00a0\n\ufeff# \\"})
  void shouldFindNoCommentInAContinuedPath(String text) throws IOException {
    assertEquals("/n#1", load("hotpair.dir = " + text).get(Setting.DIR));
  }

  @Test
  void shouldShowAnInvisibleCharacterInAnUnknownKey() throws IOException {
    refuse("hotpair.\u200bdir = /n", "'hotpair.<U+200B>dir'");
  }

  private String refuse(String line, String... parts) throws IOException {
    SettingsException refused = assertThrows(SettingsException.class, () -> load(line));
    for (String part : parts) {
      assertTrue(refused.getMessage().contains(part), refused.getMessage());
    }
    return refused.getMessage();
  }

  private Settings load(String line) throws IOException {
    return load((line + "\n").getBytes(StandardCharsets.UTF_8));
  }

  private Settings load(byte[] content) throws IOException {
    return Settings.load(Files.write(directory.resolve("node.properties"), content));
  }
}
