package io.hotpair.fix;

import static io.hotpair.testing.TextAssertions.assertContains;
import static io.hotpair.testing.TextAssertions.assertFails;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class GatewayOptionsTest {
  private static final Set<String> PROPERTIES =
      Set.of(
          "fix.sessions",
          "fix.drop.copies",
          "fix.port",
          "fix.day.end",
          "fix.daily.resets",
          "fix.day.orders.expire");

  @AfterEach
  void clear() {
    PROPERTIES.forEach(System::clearProperty);
  }

  private static String refusal(String property, String value) {
    System.setProperty(property, value);
    String text = assertFails(IllegalArgumentException.class, GatewayOptions::ofSystemProperties);
    System.clearProperty(property);
    return text;
  }

  @Test
  void shouldReadCompIdsHoweverTheyAreSpaced() {
    System.setProperty("fix.sessions", "ALICE, BOB ,CAROL,");
    System.setProperty("fix.drop.copies", " AUDIT");
    System.setProperty("fix.day.end", "22:30");
    System.setProperty("fix.daily.resets", "BOB, AUDIT");
    System.setProperty("fix.day.orders.expire", "true");
    GatewayOptions options = GatewayOptions.ofSystemProperties();
    assertEquals(Set.of("ALICE", "BOB", "CAROL"), options.sessions());
    assertEquals(Set.of("AUDIT"), options.dropCopies());
    assertEquals(LocalTime.of(22, 30), options.dayEnd());
    assertEquals(9880, options.port());
    assertEquals(new SessionOptions(Set.of("BOB", "AUDIT"), true, 120), options.sessionOptions());
  }

  @Test
  void shouldReadTheZoneOfTheDaysEnd() {
    System.setProperty("fix.sessions", "ALICE");
    assertFails(IllegalArgumentException.class, GatewayOptions::ofSystemProperties, "fix.day.end");
    System.setProperty("fix.day.end", "22:00");
    assertEquals(ZoneOffset.UTC, GatewayOptions.ofSystemProperties().dayEndZone());
    assertEquals(SessionOptions.DEFAULT, GatewayOptions.ofSystemProperties().sessionOptions());
    System.setProperty("fix.day.end", "17:00:00  America/New_York ");
    GatewayOptions options = GatewayOptions.ofSystemProperties();
    assertEquals(LocalTime.of(17, 0), options.dayEnd());
    assertEquals(ZoneId.of("America/New_York"), options.dayEndZone());
  }

  @Test
  void shouldRefuseOnlyATypoThatTurnsPasswordsOff() {
    System.setProperty("fix.sessions", "ALICE");
    for (String typo :
        List.of(
            "fix.password",
            "fix.passwd",
            "fix.pasword",
            "fix.passwords.file",
            "FIX_PASSWORDS",
            "fx.passwords")) {
      assertContains(refusal(typo, "file"), typo + ", so anyone could log on: set fix.passwords");
      assertEquals(1, warnings(typo, "file", "fix.passwords", "file").size());
    }
  }

  private static List<String> warnings(String... keysAndValues) {
    Properties given = new Properties();
    for (int i = 0; i < keysAndValues.length; i += 2) {
      given.setProperty(keysAndValues[i], keysAndValues[i + 1]);
    }
    return Typos.check(given);
  }

  @Test
  void shouldWarnOfOtherTypos() {
    assertEquals(
        List.of(
            "there is no property fix.daily.reset, so it is ignored; did you mean fix.daily.resets?"),
        warnings("fix.daily.reset", "ALICE", "jmx.port", "1", "fix.port", "2"));
    assertEquals(
        List.of("there is no property fix.keystore.pin, so it is ignored"),
        warnings("fix.keystore.pin", "secret"));
    assertEquals(
        List.of("fix.sessions has 'BOB CAROL' as one CompID; is a comma missing?"),
        warnings("fix.sessions", "ALICE , BOB CAROL"));
    assertEquals(
        List.of("fix.passwords is empty, so anyone can log on"), warnings("fix.passwords", ""));
    assertContains(
        warnings("hotpair.gateway.passwords", "file").toString(),
        "anyone can log on; set fix.passwords");
  }

  @Test
  void shouldNameWhatItCannotRead() {
    assertEquals(
        "no counterparty is configured: set -Dfix.sessions to their CompIDs",
        refusal("fix.sessions", " , "));
    System.setProperty("fix.sessions", "ALICE");
    assertEquals("fix.port is 98 80: it must be a port number", refusal("fix.port", "98 80"));
    assertEquals(
        "fix.day.end is 10pm: it must be a time in UTC, such as 22:00, or a time and a zone, such as 17:00 America/New_York",
        refusal("fix.day.end", "10pm"));
    assertContains(refusal("fix.day.end", "17:00 New York"), "17:00 America/New_York");
    assertContains(refusal("fix.daily.resets", "ALLICE"), "names ALLICE: add it to fix.sessions");
    assertContains(refusal("fix.day.orders.expire", "Y"), "it must be true or false");
    assertContains(refusal("fix.sending.time.tolerance.s", "2m"), "seconds from 0 to 86400");
    assertContains(refusal("fix.sending.time.tolerance.s", "86401"), "seconds from 0 to 86400");
  }

  @Test
  void shouldRefusePasswordsThatFollowTheClassName() {
    assertThrows(
        IllegalArgumentException.class, () -> Typos.checkArguments("-Dfix.passwords=file"));
    assertEquals(
        List.of("the argument -Dfix.port is ignored; properties go before the class name"),
        Typos.checkArguments("-Dfix.port=1"));
  }
}
