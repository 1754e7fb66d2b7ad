package io.hotpair.engine.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.testing.Program;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Under systemd or with {@code LC_ALL=C}, Java supports only ASCII file names. */
@Tag("slow")
class AsciiLocaleTest {
  @TempDir Path directory;

  private final List<Path> links = new ArrayList<>();

  @Test
  void shouldExplainHowToUseANonAsciiDirectory() throws Exception {
    Path settings = directory.resolve("node.properties");
    Files.writeString(settings, "hotpair.dir = " + directory + "/b\u00f6rse\n");
    for (String locale : new String[] {"C", "C.UTF-8"}) {
      String error = run(locale, "status", "--config", settings.toString());
      assertEquals(1, error.lines().count(), error);
      String expected = locale.equals("C") ? "start it with LC_ALL=C.UTF-8" : "no process";
      assertTrue(error.contains("hotpair.dir") && error.contains(expected), error);
    }
    String error = run("C", "journal", "stat", directory + "/b\u00f6rse");
    assertTrue(error.contains("start Java with LC_ALL=C.UTF-8"), error);
    assertEquals(1, error.lines().count(), error);
  }

  /**
   * Removes the links, because JUnit warns about links that point outside its temporary directory.
   */
  @AfterEach
  void removeLinks() throws IOException {
    for (Path link : links) {
      Files.delete(link);
    }
  }

  private String run(String locale, String... arguments) throws IOException {
    List<String> options =
        List.of(
            "--enable-native-access=ALL-UNNAMED",
            "-XX:TieredStopAtLevel=1",
            "-cp",
            asciiClassPath());
    Program hotpair = Program.of(Program.JAVA, options, Hotpair.class.getName(), arguments);
    Program.Result result = hotpair.env("LC_ALL", locale).run();
    assertTrue(result.exitCode() > 0, result.err());
    return result.err();
  }

  /**
   * Returns a class path of symbolic links, because the checkout's path may contain non-ASCII
   * characters.
   */
  private String asciiClassPath() throws IOException {
    List<String> classPath = new ArrayList<>();
    Path parent = Files.createTempDirectory(directory, "classes");
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
      Path link = parent.resolve(classPath.size() + (entry.endsWith(".jar") ? ".jar" : ""));
      links.add(Files.createSymbolicLink(link, Path.of(entry).toAbsolutePath()));
      classPath.add(link.toString());
    }
    return String.join(File.pathSeparator, classPath);
  }
}
