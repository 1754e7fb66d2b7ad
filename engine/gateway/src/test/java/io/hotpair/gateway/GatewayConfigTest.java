package io.hotpair.gateway;

import static io.hotpair.testing.TextAssertions.assertFails;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.config.SettingsException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GatewayConfigTest {
  private final Settings settings = Settings.defaults().with(Setting.GATEWAY_USERS, "a=session:a");

  @Test
  void shouldReadUsersAsPeopleWriteThem() {
    Settings written =
        settings.with(
            Setting.GATEWAY_USERS, "Alice = Session : desk:1 ,md=stream:trades,f=owner:7,");
    assertEquals(
        "{ALICE=session:desk:1, F=owner:7, MD=stream:trades}",
        GatewayConfig.of(written).users().toString());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "users | '' | needs entries like",
        "users | toolong=session:a | 'toolong=session:a' is invalid",
        "users | a=session:a b=stream:s | is invalid",
        "users | a=stream:s b=stream:s | is invalid",
        "users | a=owner:-1 | is invalid",
        "users | a=owner:9223372036854775808 | is invalid",
        "users | a=owner:1,A=owner:2 | twice",
        "users | a=session:x,b=session:x | session:x to two users",
        "listen | 9870 | an address and a port",
        "listen | 127.0.0.1:70000 | an address and a port",
        "listen | 0.0.0.0:9870 | would let anyone act as any user",
        "passwords | /none/passwords | --new-password",
        "keystore | /none/keys.p12 | no such file",
        "client.ca | /none/ca.pem | PEM"
      })
  void shouldNameTheWrongSettingAndTheRemedy(String name, String value, String remedy) {
    String key = "hotpair.gateway." + name;
    assertFails(
        SettingsException.class, () -> GatewayConfig.of(settings.with(key, value)), key, remedy);
  }
}
