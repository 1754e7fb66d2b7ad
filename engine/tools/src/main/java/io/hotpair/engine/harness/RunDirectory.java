package io.hotpair.engine.harness;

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

/** The directory of a drill: one that was chosen, or a new one beneath the present. */
public final class RunDirectory {
  private static final Path PARENT = Path.of("hotpair-drill");

  private RunDirectory() {}

  /** Makes it; one that was chosen must be empty. */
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

  /** A name that nothing has yet: the time, behind a prefix. */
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
