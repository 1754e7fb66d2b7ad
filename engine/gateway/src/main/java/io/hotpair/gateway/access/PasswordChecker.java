package io.hotpair.gateway.access;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * Runs the deliberately slow password checks one at a time, so that they use at most one core.
 * Combinations of address and name take turns, so a flood of guesses delays another client by only
 * one check. Call this class only on the acceptor's thread.
 */
final class PasswordChecker {
  /** Checks one password; see {@link Passwords#verify}. */
  @FunctionalInterface
  interface Verifier {
    boolean verify(String realm, String user, char[] password);
  }

  private record Check(InetAddress from, Login login, CompletableFuture<Boolean> result) {
    boolean hasOriginOf(Check other) {
      return from.equals(other.from) && login.name().equals(other.login.name());
    }
  }

  private final Verifier verifier;
  private final Executor executor;
  private final List<Check> waiting = new ArrayList<>();
  private volatile boolean isBusy;

  PasswordChecker(Verifier verifier, Executor executor) {
    this.verifier = verifier;
    this.executor = executor;
  }

  /** Queues a check. Cancel the result to withdraw it. */
  CompletableFuture<Boolean> submit(InetAddress from, Login login) {
    Check check = new Check(from, login, new CompletableFuture<>());
    waiting.add(check);
    return check.result;
  }

  /** Starts the next check unless one is running; {@code onDone} is called when it ends. */
  void poll(Runnable onDone) {
    waiting.removeIf(check -> check.result.isCancelled());
    if (isBusy || waiting.isEmpty()) {
      return;
    }
    Check next = waiting.remove(0);
    // The sort is stable: it only moves this origin's other checks to the end.
    waiting.sort(Comparator.comparing(next::hasOriginOf));
    isBusy = true;
    executor.execute(() -> run(next, onDone));
  }

  private void run(Check check, Runnable onDone) {
    Login login = check.login;
    try {
      check.result.complete(
          verifier.verify(login.realm(), login.user(), login.password().toCharArray()));
    } catch (RuntimeException | Error e) {
      check.result.completeExceptionally(e);
    } finally {
      isBusy = false;
      onDone.run();
    }
  }
}
