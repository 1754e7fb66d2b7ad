package io.hotpair.positions;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks what the manual says about the size of the Spring Boot example's glue. */
class PositionsGlueTest {
  private static final Path SOURCES =
      Path.of(
          System.getProperty("hotpair.home", "../.."), "docs/positions/src/main/java/positions");

  @Test
  void shouldNeedFewerThanEightyLinesBetweenHotpairAndSpring() throws IOException {
    Map<String, Long> glue = new TreeMap<>();
    try (Stream<Path> files = Files.list(SOURCES)) {
      for (Path file : files.toList()) {
        String source = Files.readString(file);
        if (source.contains("import io.hotpair.")
            && source.contains("import org.springframework.")) {
          long code =
              source
                  .lines()
                  .filter(line -> !line.matches("\\s*((package|import) .*|(/[/*]|\\*).*)?"))
                  .count();
          glue.put(file.getFileName().toString(), code);
        }
      }
    }
    assertEquals(Set.of("FillStore.java", "HotpairConfiguration.java"), glue.keySet());
    assertTrue(glue.values().stream().mapToLong(Long::longValue).sum() < 80, glue::toString);
  }
}
