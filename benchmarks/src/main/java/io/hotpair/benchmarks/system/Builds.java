package io.hotpair.benchmarks.system;

import io.hotpair.engine.flow.OperationSource;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;

/** Finds the jars of a build, and prepares the orders that all builds get. */
public final class Builds {
  private Builds() {}

  /** Returns this build's class path. */
  public static List<Path> own() {
    return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
        .map(Path::of)
        .toList();
  }

  /**
   * Returns another build's jars.
   *
   * @param home an unpacked archive or a built checkout, or the {@code hotpair} script in it.
   * @throws IllegalArgumentException if there are no jars.
   */
  public static List<Path> at(Path home) {
    return find(home)
        .orElseThrow(() ->
            new IllegalArgumentException(
                home + " has no jars. Name an unpacked Hotpair archive, or a built checkout"));
  }

  /** Like {@link #at}, but the result is empty if there are no jars. */
  static Optional<List<Path>> find(Path home) {
    Path root = Files.isRegularFile(home) ? home.toAbsolutePath().getParent() : home;
    return Stream.of("lib", "engine/dist/target/lib")
        .map(root::resolve)
        .filter(Files::isDirectory)
        .findFirst()
        .map(Builds::jarsIn);
  }

  static List<Path> jarsIn(Path lib) {
    try (Stream<Path> files = Files.list(lib)) {
      return files.filter(file -> file.toString().endsWith(".jar")).sorted().toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns a day's operations in a form that another class loader can read. */
  public static List<byte[]> encode(TradingDay day) {
    List<byte[]> orders = new ArrayList<>();
    try (OperationSource source = day.repeated()) {
      UnsafeBuffer buffer = new UnsafeBuffer(new byte[source.longest()]);
      while (orders.size() < day.size()) {
        orders.add(Arrays.copyOf(buffer.byteArray(), source.next(buffer, 0)));
      }
    }
    return orders;
  }
}
