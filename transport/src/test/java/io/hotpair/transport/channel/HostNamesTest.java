package io.hotpair.transport.channel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.testing.Await;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class HostNamesTest {
  private static final Await WAIT = Await.BUSY.within(Duration.ofSeconds(10));

  private static final String HOST = "node-b.test";

  private final Map<String, List<String>> addresses = new ConcurrentHashMap<>();
  private final List<String> told = new CopyOnWriteArrayList<>();
  private final AtomicInteger asked = new AtomicInteger();
  private volatile CountDownLatch nameServer = new CountDownLatch(0);
  private final AtomicBoolean isHeapFull = new AtomicBoolean();
  private volatile boolean isHanging;
  private final HostNames names =
      new HostNames(this::lookUp, 1_000_000, e -> told.add(e.getMessage()));

  @AfterEach
  void close() {
    names.onClose();
  }

  private InetAddress[] lookUp(String name) throws UnknownHostException {
    asked.incrementAndGet();
    if (isHeapFull.getAndSet(false)) {
      throw new OutOfMemoryError();
    }
    try {
      CountDownLatch server = nameServer;
      isHanging = server.getCount() > 0;
      server.await();
    } catch (InterruptedException e) {
      throw new UnknownHostException("closed");
    }
    List<String> found = addresses.getOrDefault(name, List.of());
    if (found.isEmpty()) {
      throw new UnknownHostException(name);
    }
    InetAddress[] all = new InetAddress[found.size()];
    for (int i = 0; i < all.length; i++) {
      all[i] = InetAddress.getByName(found.get(i));
    }
    return all;
  }

  private String resolve(boolean isAgain) {
    InetAddress address = names.resolve(HOST, "endpoint", isAgain);
    return address == null ? null : address.getHostAddress();
  }

  private void awaitAsked(int times) {
    WAIT.until(
        () -> "asked only " + asked + " times",
        () -> assertEquals("127.0.0.2", resolve(true)),
        () -> asked.get() >= times);
  }

  private void awaitAgain(String expected) {
    WAIT.state(() -> resolve(true), expected::equals);
  }

  @Test
  void shouldFindAHostThatReturnsWithAnotherAddress() {
    addresses.put(HOST, List.of("127.0.0.2"));
    assertEquals("127.0.0.2", resolve(false));
    addresses.put(HOST, List.of("127.0.0.3"));
    awaitAgain("127.0.0.3");
    assertEquals(List.of("host node-b.test has the address 127.0.0.3"), told);
  }

  @Test
  void shouldKeepLookingAHostUpAfterALackOfMemory() {
    addresses.put(HOST, List.of("127.0.0.2"));
    resolve(false);
    isHeapFull.set(true);
    WAIT.until("a report", () -> !told.isEmpty());
    assertTrue(
        told.get(0).contains("hotpair-host-names threw java.lang.OutOfMemoryError"), told.get(0));

    addresses.put(HOST, List.of("127.0.0.3"));
    awaitAgain("127.0.0.3");
  }

  @Test
  void shouldNotWaitForANameServerAgain() {
    addresses.put(HOST, List.of("127.0.0.2"));
    resolve(false);
    nameServer = new CountDownLatch(1);
    WAIT.until("a lookup that hangs", () -> isHanging);
    addresses.put(HOST, List.of("127.0.0.3"));
    assertEquals("127.0.0.2", resolve(true));
    assertEquals("127.0.0.2", resolve(true));
    nameServer.countDown();
    awaitAgain("127.0.0.3");
  }

  @Test
  void shouldKeepAnAddressAsLongAsItIsOneOfTheHosts() throws Exception {
    addresses.put(HOST, List.of("127.0.0.2"));
    resolve(false);
    addresses.put(HOST, List.of("127.0.0.4", "127.0.0.2"));
    awaitAsked(asked.get() + 2);
    addresses.remove(HOST); // a failed lookup does not invalidate the last address
    awaitAsked(asked.get() + 2);
    assertEquals(List.of(), told);
  }

  @Test
  void shouldStartWithoutAHostThatIsNotKnownYet() {
    assertNull(resolve(false));
    assertNull(resolve(true));
    addresses.put(HOST, List.of("127.0.0.2"));
    awaitAgain("127.0.0.2");
    assertEquals(
        List.of(
            "host node-b.test cannot be resolved, so nothing is sent to it. Start that host, or"
                + " correct its name",
            "host node-b.test has the address 127.0.0.2"),
        told);
  }

  @Test
  void shouldIgnoreTheSocketsForAnswersWhenChoosingAnAddressFamily() {
    names.resolve("0.0.0.0", "control", false);
    names.resolve("::0", "control", false);
    addresses.put(HOST, List.of("::1", "127.0.0.2"));
    assertEquals("127.0.0.2", resolve(false));
  }

  @Test
  void shouldGiveNoIpv6AddressToASocketForIpv4() {
    addresses.put(HOST, List.of("::1", "127.0.0.2"));
    assertEquals("127.0.0.2", resolve(false));
    names.resolve("::", "control", false); // opens a dual-stack socket
    addresses.put(HOST, List.of("::1"));
    awaitAgain("0:0:0:0:0:0:0:1");
  }

  @Test
  void shouldReturnToTheFirstFamilyAfterAPartialAnswer() {
    names.resolve("::", "control", false);
    addresses.put(HOST, List.of("::1"));
    assertEquals("0:0:0:0:0:0:0:1", resolve(false));

    addresses.put(HOST, List.of("127.0.0.2", "::1"));

    awaitAgain("127.0.0.2");
  }
}
