package io.hotpair.fix;

import io.hotpair.testing.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A self-signed certificate for a gateway. */
final class TestKeystore {
  private TestKeystore() {}

  /** Writes the keystore and its password file into a directory. */
  static GatewayAccess create(Path directory, String... keytoolOptions) throws IOException {
    Path file = directory.resolve("gateway.p12");
    Program.of(
            Program.JAVA.resolveSibling("keytool"),
            "-J-XX:TieredStopAtLevel=1",
            List.of("-genkeypair", "-alias", "gateway", "-keyalg", "EC", "-dname", "CN=localhost"),
            List.of("-storetype", "PKCS12", "-storepass", Counterparty.STORE_PASSWORD),
            List.of("-keystore", file),
            List.of(keytoolOptions))
        .expect(0);
    Path password =
        Files.writeString(directory.resolve("store-password"), Counterparty.STORE_PASSWORD + "\n");
    return new GatewayAccess(null, file, password);
  }
}
