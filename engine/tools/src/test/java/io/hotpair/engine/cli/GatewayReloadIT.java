package io.hotpair.engine.cli;

import static io.hotpair.testing.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.testing.Await;
import io.hotpair.testing.Processes;
import io.hotpair.testing.Program;
import io.hotpair.transport.Group;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GatewayReloadIT {
  private static final String USERS = "hotpair.gateway.users = alice=session:alice\n";
  private static final String METRIC = "hotpair_gateway_settings_not_applied{cluster=\"hotpair\"} ";

  @TempDir private Path directory;
  private Processes processes;
  private Process gateway;

  @Test
  void shouldSurviveSighupAndShowAFaultyFileUntilItIsFixed() throws Exception {
    Path config = Files.writeString(directory.resolve("gateway.properties"), USERS);
    processes = new Processes(directory);
    try {
      String url = launch(config);
      Program.of("sh", "-c", "kill -HUP " + gateway.pid()).expect(0);
      awaitLogged("the settings are reloaded");

      Files.writeString(config, USERS + "hotpair.gateway.user = bob=session:bob\n");
      awaitLogged("there is no setting 'hotpair.gateway.user'");
      assertContains(get(url + "/status"), "\"settingsNotice\":\"SETTINGS_NOT_APPLIED: ");
      assertContains(get(url + "/metrics"), METRIC + 1);

      // The address needs no restart, because --set overrides it.
      Files.writeString(config, USERS + "hotpair.gateway.listen = 127.0.0.1:1\n");
      Await.COMMANDS.until("the notice ends", () -> get(url + "/metrics").contains(METRIC + 0));
      processes.stop("gateway");
    } finally {
      processes.close();
    }
  }

  @Test
  void shouldRenewACertificateDespiteAKeyThatWasRepeatedAtLaunch() throws Exception {
    Path keystore = directory.resolve("gateway.p12");
    addKey(keystore, "old", "-1y");
    Path secret = Files.writeString(directory.resolve("secret"), "secret");
    String tls =
        "hotpair.gateway.keystore = %s\nhotpair.gateway.keystore.password.file = %s\n"
            .formatted(keystore, secret);
    Path config = Files.writeString(directory.resolve("gateway.properties"), tls + USERS + USERS);
    String left =
        "hotpair_gateway_certificate_remaining_seconds{cluster=\"hotpair\",file=\"keystore\"} ";
    processes = new Processes(directory);
    try {
      String url = launch(config);
      awaitLogged("sets hotpair.gateway.users more than once, and only the last line counts");
      assertContains(get(url + "/status"), "\"certificateNotice\":\"CERTIFICATE_INVALID: ");
      assertContains(get(url + "/metrics"), left + "0.0");

      addKey(keystore, "renewed", "-1d");
      Await.COMMANDS.until("the notice ends", () -> !get(url + "/status").contains("CERTIFICATE_"));
      assertContains(get(url + "/metrics"), left + "768"); // 89 days are 7,689,600 s

      Files.writeString(config, tls + USERS.replace("alice", "bob") + USERS);
      awaitLogged(
          "until you fix this: the settings file sets hotpair.gateway.users more than once");
      processes.stop("gateway");
    } finally {
      processes.close();
    }
  }

  @Test
  void shouldRefuseOnlyAMisspeltPropertyThatTurnsOffAuthentication() {
    assertContains(
        Program.java(List.of("-Dhotpiar.key.file=key"), Hotpair.class, "gateway").expect(2),
        "authentication would be off; set hotpair.key.file");
    assertContains(
        Program.java(List.of("-DHotpair.cluster=x"), Hotpair.class, "gateway").run().err(),
        "Hotpair.cluster is ignored. Did you mean hotpair.cluster?");
  }

  private static void addKey(Path keystore, String alias, String start) {
    Program.of(
            Program.JAVA.resolveSibling("keytool"),
            List.of("-J-XX:TieredStopAtLevel=1", "-J-Duser.timezone=UTC"),
            List.of("-genkeypair", "-alias", alias, "-keyalg", "EC", "-dname", "CN=gateway"),
            List.of("-startdate", start, "-validity", "90"),
            List.of("-storepass", "secret", "-keystore", keystore))
        .expect(0);
  }

  /** Returns the URL of the gateway's status server. */
  private String launch(Path config) throws IOException {
    gateway =
        processes.start(
            "gateway",
            Program.java(
                    List.of("-Xmx256m"),
                    Hotpair.class,
                    "gateway",
                    "--config=" + config,
                    "--set=hotpair.port.base=" + Group.freePortBase(),
                    "--set=hotpair.gateway.listen=127.0.0.1:0",
                    "--set=hotpair.gateway.status.listen=127.0.0.1:0")
                .receivingHangups());
    return awaitLogged("/status").replaceAll("(?s).*status at (\\S+)/status.*", "$1");
  }

  private String awaitLogged(String part) {
    String output =
        Await.PROCESSES.state(
            () -> processes.output("gateway"), text -> text.contains(part) || !gateway.isAlive());
    assertTrue(gateway.isAlive(), output);
    return output;
  }

  private static String get(String url) throws IOException {
    try (InputStream input = URI.create(url).toURL().openStream()) {
      return new String(input.readAllBytes(), StandardCharsets.UTF_8);
    }
  }
}
