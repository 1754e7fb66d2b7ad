package io.hotpair.engine.internal.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.transport.keys.KnownClient;
import io.hotpair.transport.keys.KnownClient.Owners;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClientKeysFileTest {
  @TempDir private Path directory;

  private Path file(String... lines) throws IOException {
    Path file = directory.resolve("clients");
    KeyFile.write(file, List.of(KeyFile.newKey()));
    Files.write(file, List.of(lines));
    return file;
  }

  private String refusal(String... lines) throws IOException {
    Path file = file(lines);
    return assertThrows(IllegalArgumentException.class, () -> ClientKeysFile.read(file))
        .getMessage();
  }

  @Test
  void shouldKnowClientsTheirKeysAndOwners() throws IOException {
    String old = KeyFile.newKey();
    String next = KeyFile.newKey();
    List<KnownClient> clients =
        ClientKeysFile.read(
            file(
                "# name key owners",
                "retail " + old + " 1-999, 2001",
                "market " + KeyFile.newKey() + " *",
                "quotes  " + KeyFile.newKey(),
                "retail " + next));
    assertEquals(
        List.of("retail", "market", "quotes"), clients.stream().map(KnownClient::name).toList());
    assertEquals(2, clients.get(0).keys().size());
    assertEquals(List.of(new Owners(1, 999), new Owners(2001, 2001)), clients.get(0).owners());
    assertEquals(List.of(new Owners(0, Long.MAX_VALUE)), clients.get(1).owners());
    assertEquals(List.of(), clients.get(2).owners());
  }

  @Test
  void shouldReportErrorsWithoutRevealingKeys() throws IOException {
    String key = KeyFile.newKey();
    assertTrue(refusal(key).contains("without a name"));
    assertTrue(refusal("retail " + key, "market " + key).contains("twice"));
    String owners = refusal("retail " + key + " 1..9");
    assertTrue(owners.contains("'1..9' for client retail"), owners);
    assertFalse(owners.contains(key), owners);
    // Both names have the same hash, which is what separates their session ids.
    assertTrue(refusal("Aa " + key, "BB " + KeyFile.newKey()).contains("Rename one of them"));
  }
}
