package io.hotpair.fuzz;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.testing.Program;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.agrona.IoUtil;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Fuzzes the decoders of network messages and files with Jazzer. A decoder must accept an input or
 * reject it properly: a message is counted, and a file gets the module's own exception. Any other
 * exception, an endless loop, a huge allocation or a JVM crash fails the test.
 *
 * <p>By default the test runs a fixed number of inputs. These system properties change that:
 *
 * <ul>
 *   <li>{@code hotpair.test.seed}: the seed of the mutations.
 *   <li>{@code hotpair.test.fuzz.seconds}: run for this long instead.
 *   <li>{@code hotpair.test.fuzz.dir}: keep the corpus and the results in this directory. The next
 *       run continues with the corpus, and first repeats the inputs in {@code findings}.
 *   <li>{@code hotpair.test.fuzz.targets}: a regular expression for the names of the targets.
 * </ul>
 *
 * <p>The targets {@code chronicle-*} run only if that expression names them. They corrupt Chronicle
 * Queue's own header and index, which have no checksum. Chronicle can then wait for its timeouts,
 * or exhaust the heap when it follows a corrupt index entry.
 */
class DecoderFuzzIT {
  private static final long SEED = Long.getLong("hotpair.test.seed", 1);
  private static final long SECONDS = Long.getLong("hotpair.test.fuzz.seconds", 0);
  private static final String TARGETS =
      System.getProperty("hotpair.test.fuzz.targets", "(?!chronicle-).*");
  private static final String DIRECTORY = System.getProperty("hotpair.test.fuzz.dir");

  /** SBE codecs have few branches, but so many methods that instrumenting them takes seconds. */
  private static final String GENERATED =
      String.join(
          File.pathSeparator,
          "io.hotpair.engine.clearing.sbe.*",
          "io.hotpair.engine.kernel.state.sbe.*",
          "io.hotpair.engine.kv.sbe.*",
          "io.hotpair.engine.orderbook.sbe.*",
          "io.hotpair.engine.risk.sbe.*",
          "io.hotpair.journal.sbe.*",
          "io.hotpair.transport.sbe.*");

  private static final int RUNS = 15_000;
  private static final int MAX_INPUT_LENGTH = 8_192;
  private static final int ENDLESS_LOOP_SECONDS = 300;
  private static final int DEADLINE_SECONDS = 900;

  @Test
  @Timeout(value = 365, unit = TimeUnit.DAYS) // its deadline depends on the requested duration
  void everyInputShouldBeAcceptedOrRejected(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path temp)
      throws Exception {
    Path results = DIRECTORY == null ? temp : Path.of(DIRECTORY).toAbsolutePath();
    Path log = results.resolve("jazzer.log");
    Files.createDirectories(results.resolve("corpus"));
    Files.createDirectories(results.resolve("findings"));

    int exitCode = fuzz(results, log);

    String report = "seed " + SEED + ", results in " + results + "\n" + withoutProgress(log);
    assertEquals(0, exitCode, report);
    List<String> summary = Files.readAllLines(results.resolve(Fuzzer.SUMMARY));
    summary.forEach(System.out::println);
    assertTrue(summary.size() > 1, "no target matches " + TARGETS);
    for (String row : summary.subList(1, summary.size())) {
      assertTrue(row.endsWith(" 0"), () -> "findings in " + row + "\n" + report);
    }
  }

  private static int fuzz(Path results, Path log) throws IOException, InterruptedException {
    // Several decoders fsync their file, which would dominate the run on a disk.
    Path memory = Path.of("/dev/shm");
    Path scratch =
        Files.createTempDirectory(Files.isWritable(memory) ? memory : results, "hotpair-fuzz");
    Files.deleteIfExists(log);
    Process jazzer = Program.of(command(results)).in(scratch).start(log);
    try {
      assertTrue(
          jazzer.waitFor(SECONDS + DEADLINE_SECONDS, TimeUnit.SECONDS),
          "Jazzer did not end; see " + log);
      return jazzer.exitValue();
    } finally {
      jazzer.destroyForcibly().waitFor();
      IoUtil.delete(scratch.toFile(), false);
    }
  }

  private static List<String> command(Path results) {
    Path findings = results.resolve("findings");
    return List.of(
        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "@" + Path.of(System.getProperty("hotpair.home"), ".mvn", "java-options"),
        "-Xmx512m",
        "-XX:+UseSerialGC",
        "-XX:TieredStopAtLevel=" + (SECONDS == 0 ? 1 : 4),
        "-XX:-OmitStackTraceInFastThrow",
        "-XX:ErrorFile=" + results.resolve("hs_err_%p.log"),
        "-Djdk.attach.allowAttachSelf=true",
        "-Djdk.net.hosts.file=/dev/null", // a fuzzed host name must never reach a name server
        "-cp",
        System.getProperty("java.class.path"),
        "com.code_intelligence.jazzer.Jazzer",
        "--target_class=" + Fuzzer.class.getName(),
        "--target_args=" + results + " " + TARGETS,
        "--instrumentation_includes=io.hotpair.**" + File.pathSeparator + "com.paritytrading.**",
        // This package writes the summary on a timer, which must not count as coverage.
        "--instrumentation_excludes=io.hotpair.fuzz.*" + File.pathSeparator + GENERATED,
        "--custom_hook_includes=io.hotpair.**",
        "--custom_hook_excludes=" + GENERATED,
        // Compared values include clock readings and hash codes. They guide a long run, but would
        // make the fixed run unrepeatable.
        "--trace=" + (SECONDS == 0 ? "cov" : "all"),
        "-use_cmp=" + (SECONDS == 0 ? 0 : 1),
        "--keep_going=0",
        "--reproducer_path=.",
        "-artifact_prefix=" + findings + File.separator,
        "-seed_inputs=@" + Fuzzer.SEED_LIST,
        // libFuzzer takes 32 bits, and draws a random seed for 0.
        "-seed=" + (1 + Math.floorMod(SEED - 1, Integer.MAX_VALUE)),
        SECONDS == 0 ? "-runs=" + RUNS : "-max_total_time=" + SECONDS,
        "-max_len=" + MAX_INPUT_LENGTH,
        "-timeout=" + ENDLESS_LOOP_SECONDS,
        "-reload=0",
        results.resolve("corpus").toString(),
        findings.toString());
  }

  private static String withoutProgress(Path log) throws IOException {
    try (Stream<String> lines = Files.lines(log, StandardCharsets.ISO_8859_1)) {
      return lines
          .filter(line -> !line.startsWith("#") && !line.startsWith("INFO:"))
          .limit(200)
          .collect(Collectors.joining("\n"));
    }
  }
}
