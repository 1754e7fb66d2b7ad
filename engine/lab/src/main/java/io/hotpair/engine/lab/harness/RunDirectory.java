package io.hotpair.engine.lab.harness;

import io.hotpair.engine.process.CommandException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.agrona.IoUtil;

/**
 * Manages a drill's working directory. If the user does not specify a directory, one is created
 * under {@code ./hotpair-drill}.
 */
public final class RunDirectory {
  private static final Path PARENT = Path.of("hotpair-drill");

  private RunDirectory() {}

  /** Creates the directory. If the user specified an existing directory, it must be empty. */
  static Path create(Optional<Path> chosen) throws IOException {
    Path directory = chosen.orElseGet(() -> fresh("")).toAbsolutePath().normalize();
    if (Files.isRegularFile(directory)) {
      throw new CommandException("--dir " + directory + " is a file: name a directory");
    }
    Files.createDirectories(directory);
    try (Stream<Path> entries = Files.list(directory)) {
      if (entries.findAny().isPresent()) {
        throw new CommandException("--dir " + directory + " is not empty: name a new directory");
      }
    }
    return directory;
  }

  /** Returns an unused directory name that consists of the prefix and the current time. */
  public static Path fresh(String prefix) {
    String time =
        DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss", Locale.ROOT)
            .format(LocalDateTime.now(ZoneId.systemDefault()));
    Path fresh = PARENT.resolve(prefix + time);
    for (int i = 2; Files.exists(fresh); i++) {
      fresh = PARENT.resolve(prefix + time + "-" + i);
    }
    return fresh;
  }

  public static void delete(Path directory) {
    IoUtil.delete(directory.toFile(), true);
    Path parent = directory.getParent();
    if (parent.endsWith(PARENT)) {
      String[] rest = parent.toFile().list();
      if (rest != null && rest.length == 0) {
        IoUtil.delete(parent.toFile(), true);
      }
    }
  }
}
