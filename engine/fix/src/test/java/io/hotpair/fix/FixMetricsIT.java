package io.hotpair.fix;

import static io.hotpair.testing.TextAssertions.assertContains;

import io.hotpair.testing.Await;
import io.hotpair.testing.Processes;
import io.hotpair.testing.Program;
import io.hotpair.transport.Group;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FixMetricsIT {
  private static final String LEFT =
      "\nhotpair_gateway_certificate_remaining_seconds{cluster=\"hotpair\",file=\"keystore\"} ";
  private static final String NOT_APPLIED =
      "\nhotpair_gateway_settings_not_applied{cluster=\"hotpair\"} ";

  private String address;

  @Test
  void shouldReportAnExpiredCertificateUntilItIsReplaced(@TempDir Path directory) throws Exception {
    GatewayAccess tls = TestKeystore.create(directory, "-startdate", "-1y");
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      address = "127.0.0.1:" + free.getLocalPort();
    }
    List<String> options =
        List.of(
            "-Xmx256m",
            "-Dfix.sessions=ALICE",
            "-Dfix.day.end=00:00",
            "-Dfix.port=0",
            "-Dfix.keystore=" + tls.keystore(),
            "-Dfix.keystore.password.file=" + tls.keystorePassword(),
            "-Dhotpair.port.base=" + Group.freePortBase(),
            "-Dhotpair.gateway.status.listen=" + address);
    try (Processes processes = new Processes(directory)) {
      processes.start("gateway", Program.java(options, FixGateway.class));
      assertContains(awaitMetric(LEFT + "0\n"), NOT_APPLIED + "0\n");
      assertContains(processes.output("gateway"), "CERTIFICATE_INVALID", "'CN=localhost' expired");

      Files.delete(tls.keystore());
      awaitMetric(NOT_APPLIED + "1\n");
      TestKeystore.create(directory, "-validity", "90");
      awaitMetric(LEFT + "777"); // 90 days are 7,776,000 s
    }
  }

  private String awaitMetric(String part) {
    return Await.COMMANDS.state(this::scrape, text -> text.contains(part));
  }

  private String scrape() {
    try (InputStream input = URI.create("http://" + address + "/metrics").toURL().openStream()) {
      return new String(input.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      return e.toString(); // the gateway does not listen yet
    }
  }
}
