package io.hotpair.engine.process.loading;

import static io.hotpair.testing.TestFiles.HOME;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.example.helpdesk.Escalation;
import com.example.helpdesk.HelpDesk;
import com.example.helpdesk.Requests;
import io.hotpair.engine.orderbook.OrderBookService;
import io.hotpair.engine.replica.Replica;
import io.hotpair.engine.service.OperationGenerator;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.testing.TestFiles;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.agrona.DirectBuffer;

/** Builds jars of services that are not on the class path, like a user's services. */
public final class ServiceJar {

  /** The sample project's service, whose operations are 8 bytes each. */
  public static final String TALLY = "tally.TallyService";

  /** The service class in the jar that {@link #orderBook} builds. */
  public static final String ORDER_BOOK = "own.OrderBookService";

  private ServiceJar() {}

  /** Builds the jar of the sample project's service. */
  public static Path tally(Path directory) throws IOException {
    return of(directory, HOME.resolve("docs/tally/src/main/java/tally/TallyService.java"));
  }

  /**
   * Builds a jar that contains only a META-INF/services file, which lists the given classes as
   * providers of a type.
   */
  public static Path naming(Path directory, Class<?> type, String... classes) throws IOException {
    Path jar = Files.createTempFile(directory, "names", ".jar");
    try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
      out.putNextEntry(new JarEntry("META-INF/services/" + type.getName()));
      out.write(String.join("\n", classes).getBytes(StandardCharsets.UTF_8));
    }
    return jar;
  }

  /** Returns a class path that declares {@link HelpDesk}, its generator and its dependency. */
  public static String helpDesk(Path directory) throws IOException {
    Path place = HOME.resolve("engine/tools/src/test/java/com/example/helpdesk");
    return Stream.of(
            of(directory, "helpdesk", TestFiles.list(place).toList()),
            naming(directory, ReplicatedService.class, HelpDesk.class.getName()),
            naming(directory, OperationGenerator.class, Requests.class.getName()),
            naming(directory, Escalation.class, Escalation.Standard.class.getName()))
        .map(Path::toString)
        .collect(Collectors.joining(File.pathSeparator));
  }

  private static Path placeOf(Class<?> type) {
    return Path.of(URI.create(type.getProtectionDomain().getCodeSource().getLocation().toString()));
  }

  /**
   * Builds a copy of the order book as the user service {@link #ORDER_BOOK}, with one text
   * replacement.
   *
   * @param file the source file to change, such as Levels.java
   * @param from the text to replace; pass the same value as {@code to} for an unchanged copy
   */
  public static Path orderBook(Path directory, String file, String from, String to)
      throws IOException {
    String place = "engine/samples/src/main/java/io/hotpair/engine/orderbook";
    Path changed = Files.createTempDirectory(directory, "orderbook");
    List<Path> sources = new ArrayList<>();
    for (Path path :
        TestFiles.list(HOME.resolve(place))
            .filter(each -> !each.endsWith("package-info.java"))
            .toList()) {
      String source = Files.readString(path).replaceFirst("package \\S+;", "package own;");
      if (path.endsWith(file)) {
        assertTrue(source.contains(from), () -> path + " has changed: " + from);
        source = source.replace(from, to);
      }
      sources.add(Files.writeString(changed.resolve(path.getFileName()), source));
    }
    return of(changed, "orderbook", sources);
  }

  /** Compiles a source file, and packs the classes into a jar. */
  public static Path of(Path directory, Path source) throws IOException {
    String name = source.getFileName().toString().replace(".java", "");
    return of(directory, name, List.of(source));
  }

  private static Path of(Path directory, String name, List<Path> sources) throws IOException {
    Path classes = Files.createTempDirectory(directory, "classes");
    List<String> arguments =
        new ArrayList<>(List.of("-proc:none", "-encoding", "UTF-8", "-d", classes.toString()));
    String needed =
        Stream.of(
                ReplicatedService.class, Replica.class, DirectBuffer.class, OrderBookService.class)
            .map(type -> placeOf(type).toString())
            .collect(Collectors.joining(File.pathSeparator));
    arguments.addAll(List.of("-cp", needed));
    sources.forEach(source -> arguments.add(source.toString()));
    int exitCode =
        ToolProvider.getSystemJavaCompiler()
            .run(null, null, null, arguments.toArray(String[]::new));
    assertEquals(0, exitCode, sources::toString);
    Path jar = directory.resolve(name + ".jar");
    try (OutputStream file = Files.newOutputStream(jar);
        JarOutputStream out = new JarOutputStream(file);
        Stream<Path> found = Files.walk(classes)) {
      for (Path path : found.filter(Files::isRegularFile).toList()) {
        out.putNextEntry(new JarEntry(classes.relativize(path).toString()));
        Files.copy(path, out);
      }
    }
    return jar;
  }
}
