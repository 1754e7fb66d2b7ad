package io.hotpair.engine.internal.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.config.SettingsException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeyFileTest {
  @TempDir private Path directory;

  private Settings settings(Path file) {
    return Settings.defaults().with(Setting.KEY_FILE, file);
  }

  private String refusal(Settings settings) {
    Host host = Host.of(settings);
    return assertThrows(SettingsException.class, () -> host.driver().forOther("test", error -> {}))
        .getMessage();
  }

  @Test
  void shouldBeForItsOwnerOnly() throws IOException {
    Path file = directory.resolve("pair.key");
    KeyFile.write(file, List.of(KeyFile.newKey()));
    assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
    assertEquals(1, KeyFile.read(file).size());

    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r-----"));
    String refusal = refusal(settings(file));
    assertTrue(refusal.startsWith("hotpair.key.file = "), refusal);
    assertTrue(refusal.contains("chmod 600 " + file), refusal);
  }

  @Test
  void shouldSayWhatIsWrongWithAFileAndNotWhatIsInIt() throws IOException {
    Path file = directory.resolve("pair.key");
    assertTrue(refusal(settings(file)).contains("'./hotpair key " + file + "' makes a key"));
    KeyFile.write(file, List.of(KeyFile.newKey()));
    String key = KeyFile.digits(file).get(0);
    Files.writeString(file, "# nothing yet\n");
    assertTrue(refusal(settings(file)).contains("has 0 keys"));
    Files.writeString(file, (key + "\n").repeat(3));
    assertTrue(refusal(settings(file)).contains("has 3 keys"));
    Files.writeString(file, key.substring(1));
    assertTrue(refusal(settings(file)).contains("64 hexadecimal digits"));
    assertFalse(refusal(settings(file)).contains(key.substring(1)));
  }

  @Test
  void shouldRefuseAnExternalMediaDriverWhichWouldCheckNothing() throws IOException {
    Path file = directory.resolve("pair.key");
    KeyFile.write(file, List.of(KeyFile.newKey()));
    Settings external =
        settings(file).with(Setting.DRIVER, "external").with(Setting.AERON_DIR, directory);
    assertTrue(refusal(external).contains("hotpair.driver = embedded"), refusal(external));
  }

  @Test
  void shouldLeaveRoomForTheSignatureInADatagram() {
    Settings unsigned = Settings.defaults().with(Setting.KEY_FILE, "");
    assertEquals(1408, Host.of(unsigned.with(Setting.MTU, 1408)).topology().mtuLength());
    assertEquals(1376, Host.of(settings(directory).with(Setting.MTU, 1408)).topology().mtuLength());
  }
}
