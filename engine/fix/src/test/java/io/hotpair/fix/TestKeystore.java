package io.hotpair.fix;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** A self-signed certificate for a gateway. */
final class TestKeystore {
  private TestKeystore() {}

  /** Writes the keystore and its password file into a directory. */
  static GatewayAccess create(Path directory) throws IOException, InterruptedException {
    Path file = directory.resolve("gateway.p12");
    Process keytool =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
                "-J-XX:TieredStopAtLevel=1",
                "-genkeypair",
                "-alias",
                "gateway",
                "-keyalg",
                "EC",
                "-dname",
                "CN=localhost",
                "-storetype",
                "PKCS12",
                "-storepass",
                Counterparty.STORE_PASSWORD,
                "-keystore",
                file.toString())
            .redirectErrorStream(true)
            .start();
    String output = new String(keytool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, keytool.waitFor(), output);
    Path password =
        Files.writeString(directory.resolve("store-password"), Counterparty.STORE_PASSWORD + "\n");
    return new GatewayAccess(null, file, password);
  }
}
