package io.hotpair.transport.driver;

import static io.hotpair.testing.TextAssertions.assertContains;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SupportedLibrariesTest {
  /**
   * A service may sort buffers, so another order would change the results of its journal, and needs
   * an upgrade step.
   */
  @Test
  void shouldSortBuffersByTheirFirstDifferentByte() {
    UnsafeBuffer first = new UnsafeBuffer("GOOG    ".getBytes(US_ASCII));
    UnsafeBuffer second = new UnsafeBuffer("AAPL    ".getBytes(US_ASCII));
    UnsafeBuffer negative = new UnsafeBuffer(new byte[] {-1, 0, 0, 0, 0, 0, 0, 127});
    assertEquals(1, Integer.signum(first.compareTo(second)));
    assertEquals(1, Integer.signum(first.compareTo(negative)));
  }

  @Test
  void shouldAcceptAndRecommendTheBuildsVersions() {
    assertDoesNotThrow(SupportedLibraries::require);
    assertEquals(SupportedLibraries.CLIENT.version(), SupportedLibraries.CLIENT.builtWith());
    assertEquals(SupportedLibraries.AGRONA.version(), SupportedLibraries.AGRONA.builtWith());
  }

  @ParameterizedTest
  @CsvSource({
    "1.54.9, true",
    "1.53.3, false",
    "1.55.0, false",
    "1.540.0, false",
    "2.54.0, false",
    ", false"
  })
  void shouldSupportOnlyPatchVersionsOfAeron(String version, boolean isSupported) {
    assertEquals(isSupported, SupportedLibraries.isSupportedAeron(version));
  }

  @Test
  void shouldNameALibraryThatIsMissing() {
    Library missing = new Library("org.example", "absent", "1.2", "org.example.Absent");
    assertContains(
        Library.refusal(List.of(missing), "Absent 1", null).getMessage(),
        "absent of an unknown version (not loadable",
        "It needs Absent 1. Pin org.example:absent:1.2 in your build.");
  }
}
