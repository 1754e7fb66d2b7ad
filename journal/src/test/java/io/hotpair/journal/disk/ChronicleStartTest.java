package io.hotpair.journal.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.journal.JournalFixture;
import io.hotpair.journal.directory.JournalReader;
import io.hotpair.journal.writer.ChronicleJournal;
import io.hotpair.testing.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import net.openhft.chronicle.core.shutdown.PriorityHook;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class ChronicleStartTest {
  @TempDir private Path directory;

  /** Writes or scans a journal, and prints the global effects. */
  public static final class Application {
    public static void main(String[] arguments) {
      Path journal = Path.of("journal");
      if (arguments[0].equals("write")) {
        try (ChronicleJournal opened = JournalFixture.open(journal)) {
          new JournalFixture().append(opened, 1, 8, 3);
        }
      } else {
        JournalReader.open(journal).lastSequence();
      }
      System.out.print(
          Stream.of("hotpair.durability", "system.properties", "background.releaser")
                  .map(System::getProperty)
                  .toList()
              + " hook "
              + PriorityHook.getRegisteredHook());
    }
  }

  private String run(String use, String... options) {
    return Program.java(List.of(options), Application.class, use).in(directory).run().out();
  }

  @Test
  void shouldLoadOnlyAFileThatTheApplicationHasNamed() throws IOException {
    Files.writeString(directory.resolve("system.properties"), "hotpair.durability=mapped");

    assertEquals("[null, null, null] hook null", run("write"));
    assertEquals("[null, null, null] hook null", run("read"));
    assertEquals(
        "[mapped, system.properties, null] hook null",
        run("read", "-Dsystem.properties=system.properties"));
  }
}
