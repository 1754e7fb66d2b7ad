package io.hotpair.engine.cli;

import static io.hotpair.testing.TestFiles.HOME;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.testing.Program;
import io.hotpair.testing.TestFiles;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.tools.JavaCompiler;
import javax.tools.ToolProvider;
import uk.co.real_logic.sbe.SbeTool;

/**
 * Builds the current sources with a later wire protocol version. Every message and every group
 * entry gets one extra field.
 */
final class NextBuild {
  private static final String CODECS = "io.hotpair.transport.sbe";
  private static final Pattern VERSION = Pattern.compile("(?<=\\n {19}version=\")\\d+(?=\")");

  /** Matches the start of a message or a group, up to the end of its fixed fields. */
  private static final Pattern BLOCK =
      Pattern.compile("(<(?:sbe:message|group) [^>]*>\\s*(?:<field [^>]*/>\\s*)+)");

  private NextBuild() {}

  /** Compiles the build, and returns a class path on which it precedes the current build. */
  static String classPath(Path directory, int versionsAhead) throws IOException {
    Path codecs = Files.createDirectories(directory.resolve("codecs"));
    generate(directory, codecs, versionsAhead);
    List<Path> sources = new ArrayList<>();
    sources.addAll(sources(codecs, ""));
    sources.addAll(sources(HOME.resolve("transport/src/main/java"), ""));
    // Such a build announces its own version and the previous one, and knows the older sizes.
    edit(
        sources, directory, "FrameRejections", "FrameCheck.LAST_RELEASE", "FrameCheck.VERSION - 1");
    edit(
        sources,
        directory,
        "FrameCheck",
        "actual == expected",
        "actual == expected || (version < VERSION && actual == expected - Long.BYTES)");
    // Recompile the codecs' users too, because javac inlines constants such as lengths.
    sources.addAll(sources(HOME.resolve("engine/core/src/main/java"), "import " + CODECS));
    String present = System.getProperty("java.class.path");
    Path classes = Files.createDirectories(directory.resolve("classes"));
    List<String> options = List.of("-nowarn", "-proc:none", "-cp", present, "-d", "" + classes);
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    try (var files = compiler.getStandardFileManager(null, null, null)) {
      var units = files.getJavaFileObjectsFromPaths(sources);
      assertTrue(compiler.getTask(null, files, null, options, null, units).call());
    }
    return classes + File.pathSeparator + present;
  }

  /** Replaces a class's source with an edited copy. */
  private static void edit(List<Path> sources, Path directory, String name, String from, String to)
      throws IOException {
    Path original =
        sources.stream().filter(each -> each.endsWith(name + ".java")).findFirst().orElseThrow();
    String text = Files.readString(original);
    assertTrue(text.contains(from), () -> original + " lacks " + from);
    sources.remove(original);
    sources.add(
        Files.writeString(directory.resolve(original.getFileName()), text.replace(from, to)));
  }

  private static void generate(Path directory, Path codecs, int versionsAhead) throws IOException {
    String schema = Files.readString(HOME.resolve("transport/src/main/sbe/wire.xml"));
    MatchResult present = VERSION.matcher(schema).results().findFirst().orElseThrow();
    int next = Integer.parseInt(present.group()) + versionsAhead;
    String field = "<field name=\"more\" id=\"99\" type=\"int64\" sinceVersion=\"" + next + "\"/>";
    String changed = VERSION.matcher(schema).replaceFirst("" + next);
    changed = BLOCK.matcher(changed).replaceAll("$1" + Matcher.quoteReplacement(field));
    Path file = Files.writeString(directory.resolve("wire.xml"), changed);
    Program.bareJava("-Dsbe.output.dir=" + codecs, SbeTool.class.getName(), file).expect(0);
  }

  private static List<Path> sources(Path directory, String part) throws IOException {
    List<Path> found = new ArrayList<>();
    for (Path file :
        TestFiles.walk(directory).filter(each -> each.toString().endsWith(".java")).toList()) {
      if (Files.readString(file).contains(part)) {
        found.add(file);
      }
    }
    assertTrue(!found.isEmpty(), () -> "no sources in " + directory);
    return found;
  }
}
