package io.hotpair.positions;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hotpair.engine.internal.host.PortSearch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the Spring Boot example in docs/positions against PostgreSQL, and kills one part after the
 * other under load. Every request must be applied once, and the rows must equal the fills.
 */
class PositionsIT {
  private static final String UP = "\"status\":\"UP\"";
  private static final String ONE = "\"value\":1.0";

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path directory;

  /** The last one first, so that nothing waits for a part that has already stopped. */
  private final Deque<AutoCloseable> parts = new ArrayDeque<>();

  private final int portBase = PortSearch.findBase(1).orElseThrow();
  private int lastPort = portBase;

  @AfterEach
  void stopEverything() {
    CloseHelper.closeAll(parts);
  }

  @Test
  void shouldApplyAndStoreEachRequestOnceWhileEveryPartIsKilled() throws Exception {
    Optional<Path> postgresBin = Postgres.find();
    assumeTrue(postgresBin.isPresent(), "PostgreSQL is missing: apt-get install postgresql");
    assertTrue(
        Files.exists(Application.JAR), Application.JAR + " is missing. Run Maven with -Pslow.");

    Postgres database = own(new Postgres(postgresBin.get(), directory, ++lastPort));
    database.start();
    start("watchdog", "watchdog", "--hotpair.register.create=true");
    List<Application> nodes =
        List.of(
            start("node-0", "node,gateway", "--hotpair.node.id=0"),
            start("node-1", "node,gateway", "--hotpair.node.id=1"));
    Application gateway = start("gateway", "gateway");
    Application subscriber =
        start(
            "subscriber",
            "subscriber",
            "--spring.datasource.url=" + database.jdbcUrl(),
            "--spring.datasource.username=" + Postgres.USER);
    awaitRedundancy(nodes);
    gateway.await("/actuator/health/gateway", UP);
    subscriber.await("/actuator/health/subscriber", UP);
    Callers callers = own(new Callers());

    callers.round(List.of(gateway), () -> restart(gateway));

    Application primary = primaryOf(nodes);
    callers.round(nodes, primary::kill);
    gateway.await("/actuator/health/gateway", "FENCED");
    assertEquals(503, gateway.get("/positions/account-0/ACME").status());
    gateway.close();
    Application survivor = nodes.get(1 - nodes.indexOf(primary));
    survivor.await("/actuator/metrics/hotpair.redundant", "\"value\":0.0");
    primary.start();

    callers.round(nodes, () -> restart(subscriber));
    awaitRows(database, callers);

    callers.round(nodes, database::kill);
    subscriber.await("/actuator/health/subscriber", "RETRYING");
    database.start();
    awaitRows(database, callers);

    awaitRedundancy(nodes);
    assertEquals(Callers.THREADS * callers.requestsPerThread(), callers.expectedRows().size());
    for (int thread = 0; thread < Callers.THREADS; thread++) {
      String path = "/positions/" + Callers.account(thread) + "/ACME";
      assertEquals(Integer.toString(callers.requestsPerThread()), survivor.get(path).body());
    }
    assertRefusesBadOrders(survivor);
  }

  private static void assertRefusesBadOrders(Application gateway) throws InterruptedException {
    String order =
        "{\"account\": \"%s\", \"symbol\": \"ACME\", \"quantity\": %d, \"createdAt\": \""
            + Instant.now()
            + "\"}";
    String usedId = "/orders/" + Callers.account(0) + ".1";
    assertEquals(409, gateway.put(usedId, order.formatted("other", 1)).status());
    assertEquals(400, gateway.put("/orders/new", order.formatted("other", 0)).status());
    assertEquals(400, gateway.put("/orders/new", order.formatted("two words", 1)).status());
    assertEquals(400, gateway.put("/orders/new", "{").status());
  }

  private <T extends AutoCloseable> T own(T part) {
    parts.push(part);
    return part;
  }

  private Application start(String name, String profiles, String... more) throws IOException {
    List<String> options = new ArrayList<>(List.of(more));
    options.add("--spring.profiles.active=" + profiles);
    options.add("--hotpair.port.base=" + portBase);
    // A JVM that starts on a busy machine can stall the others for seconds.
    options.add("--hotpair.patience.floor.us=10000000");
    options.add("--hotpair.patience.ceiling.us=10000000");
    options.add("--hotpair.heartbeat.interval.us=20000");
    options.add("--hotpair.progress.timeout.ms=0");
    Application application = own(new Application(directory, name, ++lastPort, options));
    application.start();
    return application;
  }

  private static void restart(Application application) throws Exception {
    application.kill();
    application.start();
  }

  private static void awaitRedundancy(List<Application> nodes) throws Exception {
    for (Application node : nodes) {
      node.await("/actuator/metrics/hotpair.redundant", ONE);
      node.await("/actuator/health/replica", UP);
    }
  }

  private static Application primaryOf(List<Application> nodes) throws InterruptedException {
    return nodes.get(
        nodes.get(0).get("/actuator/metrics/hotpair.primary").body().contains(ONE) ? 0 : 1);
  }

  private static void awaitRows(Postgres database, Callers callers) throws Exception {
    List<String> expected = callers.expectedRows();
    String count = "select count(*) from fills";
    Application.WAIT.until(
        () -> expected.size() + " rows; there are " + database.query(count),
        () -> Integer.parseInt(database.query(count).get(0)) >= expected.size());
    assertIterableEquals(expected, database.query("select * from fills order by number"));
  }
}
