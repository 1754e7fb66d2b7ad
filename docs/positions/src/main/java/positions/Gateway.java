package positions;

import io.hotpair.engine.client.AsyncClient;
import io.hotpair.engine.client.AsyncClientContext;
import io.hotpair.engine.client.ClientStatus;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * Submits orders under the session name that all gateway processes share. Only the process that
 * opened the name last is active. An embedded gateway opens it when a request arrives while its
 * node is the primary.
 */
final class Gateway implements AutoCloseable {
  static final Duration TIMEOUT = Duration.ofSeconds(5);

  private final Function<AsyncClientContext, AsyncClient> connect;
  private final BooleanSupplier isPrimary;
  private AsyncClient client;
  private CompletableFuture<RecentOrders> orders;

  /** This process does not have the session name, and has done nothing. */
  static final class InactiveException extends RuntimeException {
    InactiveException() {
      super("This gateway is not active. Send the request to another one.");
    }
  }

  Gateway(Function<AsyncClientContext, AsyncClient> connect, BooleanSupplier isPrimary) {
    this.connect = connect;
    this.isPrimary = isPrimary;
  }

  /** Takes the name over, which fences the previous gateway and settles all its orders. */
  synchronized Gateway activate() {
    close();
    AsyncClient opening = connect.apply(new AsyncClientContext().sessionName("gateway"));
    orders = opening.opened().thenApply(info -> new RecentOrders(opening, info.cachedResponses()));
    client = opening;
    return this;
  }

  private boolean isActive() {
    return client != null && client.status().state() != ClientStatus.State.FENCED;
  }

  private void requireActive() {
    if (!isActive()) {
      if (!isPrimary.getAsBoolean()) {
        throw new InactiveException();
      }
      activate();
    }
  }

  synchronized CompletableFuture<Fill> submit(Order order) {
    requireActive();
    return orders.thenCompose(recent -> recent.submitOnce(order));
  }

  synchronized CompletableFuture<Long> position(String account, String symbol) {
    byte[] query = PositionService.key(account, symbol).getBytes(StandardCharsets.US_ASCII);
    requireActive();
    return client.queryLinearizable(query, TIMEOUT).thenApply(answer -> answer.buffer().getLong(0));
  }

  /** Whether a load balancer should send requests here. */
  synchronized boolean isReady() {
    return isActive() ? client.status().isHealthy() : isPrimary.getAsBoolean();
  }

  synchronized String describe() {
    return client == null ? "inactive" : client.status().toString();
  }

  @Override
  public synchronized void close() {
    if (client != null) {
      client.close();
      client = null;
    }
  }
}
