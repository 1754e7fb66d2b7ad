package io.hotpair.benchmarks.remote;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.benchmarks.result.BenchResult;
import io.hotpair.testing.Program;
import io.hotpair.testing.TestFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

class BenchmarksArchiveIT {
  @TempDir private Path directory;

  @Test
  void shouldCompareBothSystemsWithoutACheckout() {
    Path archive = BenchmarksArchive.unpackInto(directory);
    String command =
        "bench compare --peer aeron-cluster --runs 1 --rate 500 --seconds 0.2 --warm-up 0 --set hotpair.idle=wait --peer-idle sleep";
    String output =
        Program.of(archive.resolve("hotpair"), command.split(" ", -1))
            .in(directory)
            .env("HOTPAIR_JAVA_OPTIONS", "-Xshare:auto") // spares the class data archive
            .within(Duration.ofMinutes(3))
            .expect(0);
    assertTrue(output.contains("hotpair against aeron-cluster"), output);
  }

  @Test
  void shouldListEveryLibraryWithItsLicence() throws IOException {
    Path archive = BenchmarksArchive.unpackInto(directory);
    JsonNode libraries =
        BenchResult.JSON.readTree(archive.resolve("bom.json").toFile()).get("components");
    long jars = TestFiles.list(archive.resolve("lib")).filter(Files::isRegularFile).count();
    assertEquals(jars, libraries.size() + 1);
    for (JsonNode each : libraries) {
      String name = each.get("name").asString() + "-" + each.get("version").asString();
      Path texts = archive.resolve("licenses").resolve(name + "-jar");
      assertTrue(
          name.startsWith("hotpair-")
              || each.findValuesAsString("id").contains("Apache-2.0")
              || (Files.exists(texts) && TestFiles.walk(texts).anyMatch(Files::isRegularFile)),
          "add the licence of " + name + " to benchmarks/src/main/licenses");
    }
  }

  @Test
  void shouldBeNamedByTheMainArchive() {
    Path main = BenchmarksArchive.unpack("engine/dist", directory);
    String error = Program.of(main.resolve("hotpair"), "bench", "latency").expect(1);
    assertTrue(error.contains("unpack hotpair-benchmarks-VERSION.tar.gz"), error);
  }
}
