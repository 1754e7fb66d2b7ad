package io.hotpair.gateway.access;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.net.InetAddress;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class PasswordCheckerTest {
  private final List<String> checked = new ArrayList<>();
  private final Map<String, CompletableFuture<Boolean>> results = new HashMap<>();
  private final ArrayDeque<Runnable> tasks = new ArrayDeque<>();
  private final PasswordChecker checker =
      new PasswordChecker((realm, user, password) -> checked.add(user), tasks::add);

  private record Attempt(String name, String realm, String user, String password)
      implements Login {}

  private void submit(int host, String name, String user) throws IOException {
    results.put(
        user,
        checker.submit(
            InetAddress.getByAddress(new byte[] {127, 0, 0, (byte) host}),
            new Attempt(name, name, user, "")));
  }

  @Test
  void shouldRunOneCheckAtATimeAndGiveEachOriginATurn() throws IOException {
    submit(1, "BOB", "guess-1");
    submit(1, "BOB", "guess-2");
    submit(1, "BOB", "withdrawn");
    results.get("withdrawn").cancel(false);
    submit(1, "BOB", "guess-3");
    submit(1, "ALICE", "alice");
    submit(2, "BOB", "bob");
    for (checker.poll(() -> {}); !tasks.isEmpty(); checker.poll(() -> {})) {
      checker.poll(() -> {});
      assertEquals(1, tasks.size());
      tasks.remove().run();
    }
    assertEquals(List.of("guess-1", "alice", "bob", "guess-2", "guess-3"), checked);
    assertEquals(true, results.get("alice").getNow(false));
  }
}
