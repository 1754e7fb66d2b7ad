package io.hotpair.gateway;

import static io.hotpair.testing.TextAssertions.assertContains;
import static io.hotpair.testing.TextAssertions.assertFails;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.config.SettingsException;
import io.hotpair.gateway.access.Passwords;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class GatewayConfigTest {
  private final Settings settings = Settings.defaults().with(Setting.GATEWAY_USERS, "a=session:a");

  private static GatewayConfig start(Settings settings) throws IOException {
    GatewayConfig.address(settings);
    return change(settings, settings);
  }

  private static GatewayConfig change(Settings started, Settings newest) throws IOException {
    return new LiveSettings(started).read(newest).parser().parse();
  }

  @Test
  void shouldReadUsersAsPeopleWriteThem() throws IOException {
    Settings written =
        settings.with(
            Setting.GATEWAY_USERS, "Alice = Session : desk:1 ,md=stream:trades,f=owner:7,");
    assertEquals(
        "{ALICE=session:desk:1, F=owner:7, MD=stream:trades}", start(written).users().toString());
  }

  private static Settings load(Path directory, String text) throws IOException {
    return Settings.load(Files.writeString(directory.resolve("gateway.properties"), text));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "a=session:a, \\\n  # b=session:b, \\\n  md=stream:s",
        "a=session:a,\\\r\n#b=session:b,\\\r\n! Bob's gone\r\nmd=stream:s",
        "\\\n# b=session:b, \\\n a=session:a, md=stream:s",
        "a=session:a, md=stream:s, \\\n# b=session:b",
        "a=session:a, md=stream:s\\\n#b",
        "a=session:a, \\ \n md=stream:s, \\\t",
        "md=stream:s\u200b,\u00a0a\t=session:a",
        "md=stream:\ufeffs\u00a0, \\\u200b\n\u00a0# b=session:b, \\\n\u2060a=session:a"
      })
  void shouldReadAListAsItLooksInAnEditor(String list, @TempDir Path directory) throws IOException {
    String text = "hotpair.gateway.users = " + list + "\nhotpair.gateway.rate.max = 5";
    GatewayConfig config = change(settings, load(directory, text));
    assertEquals("{A=session:a, MD=stream:s}", config.users().toString());
    assertEquals(5, config.defaultRate());
  }

  @Test
  void shouldRefuseARepeatedKeyUnlessItIsUnchangedSinceTheLaunch(@TempDir Path directory)
      throws IOException {
    String twice = "hotpair.gateway.users=a=session:a\nhotpair.gateway.users=b=session:b\n";
    Settings repeated = load(directory, twice);
    assertFails(SettingsException.class, () -> change(settings, repeated), "users more than once");

    GatewayConfig config = change(repeated, load(directory, twice + "hotpair.gateway.rate.max=5"));
    assertEquals(Set.of("B"), config.users().keySet());
    assertEquals(5, config.defaultRate());
    assertContains(config.warning(), "Only the last line that sets hotpair.gateway.users counts");
    for (String entry : Set.of("a=session:a", "b=session:b")) {
      Settings edited = load(directory, twice.replace(entry, ""));
      assertFails(SettingsException.class, () -> change(repeated, edited), "users more than once");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"s#old", "s ! old", "s\u3164"})
  void shouldRefuseStrayTextAfterAStreamExceptAtLaunch(String name) throws IOException {
    Settings edited = settings.with(Setting.GATEWAY_USERS, "md=stream:" + name);
    assertFails(SettingsException.class, () -> change(settings, edited), "not a stream's name");
    assertEquals(Set.of("MD"), start(edited).users().keySet());
  }

  @Test
  void shouldRemoveAUserWhoseRateLimitWasForgotten() throws IOException {
    Settings limited =
        settings.with(Setting.GATEWAY_RATE_MAX, 5).with(Setting.GATEWAY_RATE_MAX_USERS, "a = 0,");
    assertEquals(0, start(limited).rateOf("A"));
    GatewayConfig config = change(limited, limited.with(Setting.GATEWAY_USERS, "b=session:b"));
    assertEquals(Set.of("B"), config.users().keySet());
    assertEquals(5, config.rateOf("B"));
    assertContains(config.warning(), "unknown users in hotpair.gateway.rate.max.users: A");
  }

  @Test
  void shouldRemoveTheLastUserOnlyByAnEmptyValue() throws IOException {
    assertEquals(Map.of(), change(settings, settings.with(Setting.GATEWAY_USERS, "")).users());
    assertFails(SettingsException.class, () -> change(settings, Settings.defaults()), "users");
  }

  @Test
  void shouldKeepWhatNeedsARestartAndApplyTheRest(@TempDir Path directory) throws IOException {
    Path file = Files.createFile(directory.resolve("passwords"));
    Settings newest =
        settings.with(Setting.GATEWAY_LISTEN, "0.0.0.0:1").with(Setting.GATEWAY_RATE_MAX, 5);
    GatewayConfig config = change(settings.with(Setting.GATEWAY_PASSWORDS, file), newest);
    assertNotNull(config.access().passwords());
    assertEquals(5, config.rateOf("A"));
    assertContains(
        config.warning(),
        "Restart the gateway to change hotpair.gateway.listen, hotpair.gateway.passwords.");
  }

  @ParameterizedTest
  @ValueSource(strings = {"ISO-8859-1", "UTF-8"})
  void shouldAddAPasswordToAnEditedFile(Charset charset, @TempDir Path directory)
      throws IOException {
    char[] old = "OLD".toCharArray();
    String text = "# Z\u00FCrich\n" + Passwords.line(GatewayPasswords.REALM, "a", old, 1);
    Path file = Files.writeString(directory.resolve("passwords"), text, charset);
    Settings secured = settings.with(Setting.GATEWAY_PASSWORDS, file);
    char[] added = GatewayPasswords.add(secured, "a").toCharArray();
    Passwords passwords = start(secured).access().passwords();
    assertTrue(passwords.verify(GatewayPasswords.REALM, "A", old));
    assertTrue(passwords.verify(GatewayPasswords.REALM, "A", added));
  }

  @Test
  void shouldLeaveAPasswordFileInUtf16Unchanged(@TempDir Path directory) throws IOException {
    Path file = Files.writeString(directory.resolve("passwords"), "# old", StandardCharsets.UTF_16);
    Settings secured = settings.with(Setting.GATEWAY_PASSWORDS, file);

    assertFails(IOException.class, () -> GatewayPasswords.add(secured, "a"), "save it as UTF-8");
    assertEquals("# old", Files.readString(file, StandardCharsets.UTF_16));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "users | `` | needs entries like",
        "users | toolong=session:a | 'toolong=session:a' is invalid",
        "users | a=session:a b=stream:s | is invalid",
        "users | a=stream:s b=stream:s | is invalid",
        "users | a=owner:-1 | is invalid",
        "users | a=owner:9223372036854775808 | is invalid",
        "users | a=owner:1,A=owner:2 | twice",
        "users | a=session:x,b=session:x | session:x to two users",
        "rate.max | -1 | must be",
        "rate.max.users | a=1.5 | 'a=1.5' is invalid",
        "rate.max.users | a=1,A=2 | twice",
        "listen | 9870 | an address and a port",
        "listen | 127.0.0.1:70000 | an address and a port",
        "listen | 0.0.0.0:9870 | would let anyone act as any user",
        "passwords | /none/passwords | --new-password",
        "keystore | /none/keys.p12 | no such file",
        "client.ca | /none/ca.pem | PEM"
      })
  void shouldNameTheWrongSettingAndTheRemedy(String name, String value, String remedy) {
    String key = "hotpair.gateway." + name;
    assertFails(SettingsException.class, () -> start(settings.with(key, value)), key, remedy);
  }

  @Test
  void shouldWarnOfAMissingCommaAfterAStream(@TempDir Path directory) throws IOException {
    Settings wrapped =
        load(
            directory,
            "hotpair.gateway.users=a=session:a,b=session:b\nhotpair.gateway.query.users=a=stream:s\\\n  b");
    assertContains(start(wrapped).warning(), "query.users has 's b'");
    Settings users = settings.with(Setting.GATEWAY_USERS, "a=session:a,b=session:b");
    assertContains(
        start(users.with(Setting.GATEWAY_QUERY_USERS, "a=stream:s b")).warning(),
        "query.users has 's b'",
        "Is a comma missing?");
  }
}
