package io.hotpair.transport.driver;

import static io.hotpair.testing.TextAssertions.assertFails;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.transport.TransportException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SupportedAeronTest {
  @Test
  void shouldAcceptTheBuildsAeronAndItsPatchVersions() {
    assertDoesNotThrow(() -> SupportedAeron.require());
    assertDoesNotThrow(() -> SupportedAeron.require("aeron-driver", "1.51.9"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"1.50.4", "1.52.0", "1.510.0", "2.51.0"})
  void shouldRefuseAnotherVersionByName(String found) {
    assertEquals(
        "The class path has aeron-driver "
            + found
            + ", but this Hotpair supports only Aeron 1.51.x, so it does not start. Pin"
            + " io.aeron:aeron-client and io.aeron:aeron-driver to 1.51.0 in your build.",
        assertFails(TransportException.class, () -> SupportedAeron.require("aeron-driver", found)));
  }
}
