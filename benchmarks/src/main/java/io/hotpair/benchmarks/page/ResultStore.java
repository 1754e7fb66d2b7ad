package io.hotpair.benchmarks.page;

import static io.hotpair.benchmarks.result.BenchResult.JSON;

import io.hotpair.engine.process.CommandException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Collection;
import java.util.EnumMap;
import java.util.Map;
import tools.jackson.core.JacksonException;

/** The directory with one JSON file for each section. */
record ResultStore(Path directory) {
  /** Returns the results of those of the given sections that have a file. */
  Map<Section, SectionResult> read(Collection<Section> sections) {
    Map<Section, SectionResult> results = new EnumMap<>(Section.class);
    for (Section section : sections) {
      if (Files.exists(fileOf(section))) {
        results.put(section, read(section));
      }
    }
    return results;
  }

  private SectionResult read(Section section) {
    try {
      SectionResult result = JSON.readValue(fileOf(section).toFile(), SectionResult.class);
      if (result == null || result.origin() == null || result.failure() == null) {
        throw new IOException("it is not the result of a section");
      }
      return result;
    } catch (IOException | JacksonException e) {
      throw new CommandException(
          fileOf(section)
              + " cannot be read ("
              + e.getMessage().lines().findFirst().orElse("")
              + "). Measure the section again with --only "
              + section,
          e);
    }
  }

  /** Replaces a section's file atomically, so that an interruption leaves no partial file. */
  void write(Section section, SectionResult result) throws IOException {
    Files.createDirectories(directory);
    Path partial = directory.resolve(section + ".partial");
    Files.writeString(
        partial, JSON.writerWithDefaultPrettyPrinter().writeValueAsString(result) + "\n");
    Files.move(partial, fileOf(section), StandardCopyOption.ATOMIC_MOVE);
  }

  void delete(Section section) throws IOException {
    Files.deleteIfExists(fileOf(section));
  }

  private Path fileOf(Section section) {
    return directory.resolve(section + ".json");
  }
}
