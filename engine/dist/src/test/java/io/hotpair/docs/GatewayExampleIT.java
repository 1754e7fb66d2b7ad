package io.hotpair.docs;

import static io.hotpair.testing.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hotpair.testing.Program;
import io.hotpair.testing.TestFiles;
import io.hotpair.transport.Group;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the gateway's example from the unpacked archive. */
class GatewayExampleIT {
  @Test
  void shouldServeThePythonClientWhileAGatewayAndThePrimaryAreKilled(@TempDir Path archive)
      throws IOException {
    assumeTrue(Program.succeeds("python3", "--version"), "needs Python");
    Path packed =
        TestFiles.list(TestFiles.HOME.resolve("engine/dist/target"))
            .filter(file -> file.toString().endsWith(".tar.gz"))
            .findFirst()
            .orElseThrow();
    Program.of("tar", "-xzf", packed, "-C", archive, "--strip-components=1").expect(0);
    assertTrue(Files.exists(archive.resolve("systemd/hotpair-gateway.service")));
    assertTrue(Files.exists(archive.resolve("systemd/hotpair-feed.service")));
    String output =
        Program.of(
                archive.resolve("docs/gateway/run"),
                "--set=hotpair.port.base=" + Group.freePortBase(),
                "--set=hotpair.patience.floor.us=5000000",
                "--set=hotpair.patience.ceiling.us=5000000")
            .env("HOTPAIR_JAVA_OPTIONS", "-XX:TieredStopAtLevel=1")
            .expect(0);
    assertContains(
        output,
        "killing the first gateway",
        "killing the primary",
        "100 answered, the tally is 100");
  }
}
