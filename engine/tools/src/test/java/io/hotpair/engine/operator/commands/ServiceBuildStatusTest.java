package io.hotpair.engine.operator.commands;

import static io.hotpair.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.cli.CommandRun;
import io.hotpair.engine.process.JsonReader;
import io.hotpair.engine.process.loading.ServiceJar;
import io.hotpair.engine.process.loading.ServiceKind;
import io.hotpair.engine.replica.PairHarness;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class ServiceBuildStatusTest {
  private static final String SOURCE =
      """
      import io.hotpair.engine.service.*;
      public class Venue implements ReplicatedService {
        public int rulesVersion() { return VERSION; }
        public int onOperation(Operation operation, org.agrona.MutableDirectBuffer to) { return 0; }
        public void writeSnapshot(SnapshotOutput output) {}
        public void readSnapshot(SnapshotInput input) {}
      }
      """;

  @TempDir private Path directory;
  private volatile ServiceKind installed;

  private Path install(int version) throws IOException {
    Path place = Files.createDirectory(directory.resolve("build " + version));
    String source = SOURCE.replace("VERSION", Integer.toString(version));
    Path jar = ServiceJar.of(place, Files.writeString(place.resolve("Venue.java"), source));
    installed = ServiceKind.of("Venue", jar.toString());
    return jar;
  }

  @Test
  void shouldShowEachNodesBuildHalfwayThroughAnUpgrade() throws Exception {
    Path oldJar = install(1);
    try (PairHarness pair =
        new PairHarness(directory, "unicast", 2, () -> installed.newService())) {
      pair.startAll();
      await("both nodes serve", pair::isWhole);
      int standby = 1 - pair.primary();
      pair.stop(standby);
      Path newJar = install(2);
      pair.start(standby);
      await("the standby is back", pair::isWhole);

      assertShown(pair.journal(1 - standby), 1, oldJar);
      assertShown(pair.journal(standby), 2, newJar);
    }
  }

  private static void assertShown(Path node, long version, Path jar) throws Exception {
    String sha256 =
        HexFormat.of()
            .formatHex(MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(jar)));
    Files.delete(jar); // The status describes the running build, whatever is on the disk now.
    List<String> status = List.of("status", "--set=hotpair.dir=" + node);

    String text = CommandRun.of(status).out();
    String line =
        "  service: Venue, supports version %s, from %s (SHA-256 %.12s)\n"
            .formatted(version, jar, sha256);
    assertTrue(text.contains(line), text);

    Object processes = JsonReader.object(CommandRun.of(status, "--json").out()).get("processes");
    Map<?, ?> process = (Map<?, ?>) ((List<?>) processes).get(0);
    assertEquals(
        Map.of("class", "Venue", "version", version, "source", jar.toString(), "sha256", sha256),
        process.get("serviceBuild"));
    assertEquals(1L, process.get("rulesOfTheService"), "the new version is not active yet");
  }
}
