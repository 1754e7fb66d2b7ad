package io.hotpair.positions;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.testing.TestFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Checks what the manual says about the size of the Spring Boot example's glue. */
class PositionsGlueTest {
  private static final Path SOURCES =
      TestFiles.HOME.resolve("docs/positions/src/main/java/positions");

  /** The application's own code, which it would also need without Hotpair. */
  private static final Set<String> DOMAIN =
      Set.of("Fill.java", "Order.java", "PositionService.java", "PositionsApplication.java");

  /** The lines of the REST controller that use the client. */
  private static final String CLIENT_USE = ".*(gateway[.)]|TIMEOUT|failure).*";

  @Test
  void shouldNeedFewerThanEightyLinesOfGlue() throws IOException {
    Map<String, Long> glue = new TreeMap<>();
    for (Path file : TestFiles.list(SOURCES).toList()) {
      String name = file.getFileName().toString();
      String counted = name.equals("OrderController.java") ? CLIENT_USE : ".*";
      glue.put(
          name,
          Files.readString(file)
              .lines()
              .filter(line -> !line.matches("\\s*((package|import) .*|(/[/*]|\\*).*)?"))
              .filter(line -> line.matches(counted))
              .count());
    }
    glue.keySet().removeAll(DOMAIN);

    assertTrue(glue.values().stream().mapToLong(Long::longValue).sum() < 80, glue::toString);
  }
}
