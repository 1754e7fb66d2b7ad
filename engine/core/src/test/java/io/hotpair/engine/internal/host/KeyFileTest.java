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
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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
  }

  private Path keyFile(Path file, String mode) throws IOException {
    KeyFile.write(file, List.of(KeyFile.newKey()));
    return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(mode));
  }

  @ParameterizedTest
  @ValueSource(strings = {"rw-r--r--", "rw-rw----", "rw-----w-", "r-----r--"})
  void shouldRefuseAFileThatOthersCanReadOrChange(String mode) throws IOException {
    Path file = keyFile(directory.resolve("pair.key"), mode);
    String refusal = refusal(settings(file));
    assertTrue(refusal.startsWith("hotpair.key.file = "), refusal);
    assertTrue(refusal.contains("chmod 600 " + file), refusal);
  }

  @ParameterizedTest
  @ValueSource(strings = {"r--------", "r--r-----", "rw-r-----"})
  void shouldKeepOwnerGroupAndMode(String mode) throws IOException {
    Path file = keyFile(directory.resolve("pair.key"), mode);
    if (Files.getAttribute(file, "unix:uid").equals(0)) {
      Files.setAttribute(file, "unix:uid", 65_534);
      Files.setAttribute(file, "unix:gid", 65_533);
    }
    Map<String, Object> before = Files.readAttributes(file, "unix:uid,gid,mode");
    List<String> keys = List.of(KeyFile.newKey(), KeyFile.newKey());
    KeyFile.write(file, keys);
    assertEquals(keys, KeyFile.digits(file));
    assertEquals(before, Files.readAttributes(file, "unix:uid,gid,mode"));
    assertEquals(List.of("pair.key"), List.of(directory.toFile().list()));
  }

  @Test
  void shouldFollowTheLinksOfAKubernetesSecret() throws IOException {
    Path first = keyFile(Files.createDirectory(directory.resolve("..1")).resolve("k"), "r--r-----");
    Path next = keyFile(Files.createDirectory(directory.resolve("..2")).resolve("k"), "r--r-----");
    Path data = Files.createSymbolicLink(directory.resolve("..data"), Path.of("..1"));
    Path link = Files.createSymbolicLink(directory.resolve("k"), Path.of("..data/k"));
    assertEquals(KeyFile.digits(first), KeyFile.digits(link));

    Files.delete(data);
    Files.createSymbolicLink(data, Path.of("..2"));
    assertEquals(KeyFile.digits(next), KeyFile.digits(link));

    List<String> keys = List.of(KeyFile.newKey());
    KeyFile.write(link, keys);
    assertTrue(Files.isSymbolicLink(link));
    assertEquals(keys, KeyFile.digits(next));
  }

  @Test
  void shouldReportAnInvalidFileWithoutRevealingItsContent() throws IOException {
    Path file = directory.resolve("pair.key");
    assertTrue(refusal(settings(file)).contains("'./hotpair key " + file + "' creates it"));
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
