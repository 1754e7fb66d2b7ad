package io.hotpair.benchmarks.remote;

import static io.hotpair.testing.TextAssertions.assertContains;

import io.hotpair.testing.LastRelease;
import io.hotpair.testing.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The benchmarks link this build's code with another build's jars, which no compiler checks. */
class LastReleaseIT {
  @TempDir private static Path builds;
  private static Path release;
  private static Path launcher;

  @TempDir private Path directory;

  @BeforeAll
  @Timeout(value = 15, unit = TimeUnit.MINUTES) // longer than the timeout of the build
  static void build() throws IOException {
    release = LastRelease.build(builds);
    Path current = Files.createDirectory(builds.resolve("current"));
    launcher = BenchmarksArchive.unpackInto(current).resolve("hotpair");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "compare --headline --rate 500 --set hotpair.idle=wait --set hotpair.warm.up=off",
        "meter --load ipc"
      })
  void shouldCompareWithTheLastRelease(String command) {
    String words = "bench " + command + " --runs 1 --seconds 0.2 --warm-up 0";
    String output =
        Program.of(launcher, words.split(" ", -1), "--against-build", release)
            .in(directory)
            .env("HOTPAIR_JAVA_OPTIONS", "-Xshare:auto") // spares the class data archive
            .within(Duration.ofMinutes(3))
            .expect(0);
    assertContains(output, "hotpair against ", "other build");
  }
}
