package io.hotpair.engine.config;

import static io.hotpair.testing.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HostNameIdTest {
  private static final String HOSTS =
      "0=n-0.svc, 1= N-1.svc.local,2=n-10,3=twice,4=twice,5=10.0.0.1";

  @ParameterizedTest
  @CsvSource({"n-0,0", "n-1,1", "n-1.other.domain,1", "n-10,2", "n,", "twice,", "10,"})
  void shouldFindTheOnlyHostWithTheName(String name, String id) {
    assertEquals(Optional.ofNullable(id), new HostNameId(name).in(HOSTS));
  }

  @Test
  void shouldNeedThisMachineInTheListOnlyForTheId() {
    String name = HostNameId.ofThisHost().hostName();
    Settings settings = Settings.of(Map.of("hotpair.node.id", "hostname"));

    assertEquals(
        7, settings.with(Setting.OBSERVERS, "7=" + name + ".test").getInt(Setting.NODE_ID));
    assertEquals("hostname", settings.get(Setting.NODE_ID));
    assertContains(
        assertThrows(SettingsException.class, () -> settings.getInt(Setting.NODE_ID)).getMessage(),
        "this machine's name, " + name);
  }
}
