package io.hotpair.transport.driver;

import static io.hotpair.testing.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.CommonContext;
import io.aeron.driver.DefaultAllowTerminationValidator;
import io.aeron.driver.DefaultDenyTerminationValidator;
import io.aeron.driver.MediaDriver;
import io.aeron.exceptions.AeronEvent;
import io.hotpair.testing.Await;
import java.io.IOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.agrona.concurrent.affinity.ThreadAffinity;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ApplicationPropertiesTest {
  private final Map<String, String> properties = new HashMap<>();
  private final List<Throwable> warnings = new CopyOnWriteArrayList<>();
  @TempDir private Path directory;
  private MediaDriver.Context driver;

  private void set(String name, Object value) {
    properties.put(name, value.toString());
    System.setProperty(name, value.toString());
  }

  @AfterEach
  void clear() {
    properties.keySet().forEach(System::clearProperty);
  }

  private MediaDriverLauncher launch(MediaDriverContext context) {
    return MediaDriverLauncher.launch(
        context.errorHandler(warnings::add).driverAdjustment(settings -> driver = settings));
  }

  @Test
  void shouldIgnoreTheCollidingPropertiesWithOneWarning() throws IOException {
    try (var taken = new DatagramSocket(0, InetAddress.getByName("127.0.0.1"))) {
      String range = taken.getLocalPort() + " " + taken.getLocalPort();
      set("aeron.driver.resolver.interface", "127.0.0.1:" + taken.getLocalPort());
      set("aeron.sender.wildcard.port.range", range);
      set("aeron.driver.stream.session.limit", 1);
      set("aeron.driver.termination.validator", DefaultAllowTerminationValidator.class.getName());
      set("aeron.conductor.cpu.affinity", 0);
      set("aeron.sender.cpu.affinity", 0);
      set("aeron.receiver.cpu.affinity", 0);
      set("aeron.driver.native.resource.agent.cpu.affinity", 0);
      set("aeron.dir", Files.createFile(directory.resolve("file")).resolve("aeron"));

      try (MediaDriverLauncher launcher = launch(new MediaDriverContext())) {
        launcher.aeron().addSubscription("aeron:udp?endpoint=127.0.0.1:0", 1).close();
        assertEquals(
            Path.of(CommonContext.AERON_DIR_PROP_DEFAULT).getParent().toRealPath(),
            Path.of(launcher.directory()).getParent());
      }
    }

    assertNull(driver.senderWildcardPortRange());
    assertEquals(Integer.MAX_VALUE, driver.streamSessionLimit());
    assertEquals(ThreadAffinity.NO_AFFINITY, driver.conductorCpuAffinity());
    assertEquals(ThreadAffinity.NO_AFFINITY, driver.senderCpuAffinity());
    assertEquals(ThreadAffinity.NO_AFFINITY, driver.receiverCpuAffinity());
    assertEquals(ThreadAffinity.NO_AFFINITY, driver.nativeResourceAgentCpuAffinity());
    assertInstanceOf(DefaultDenyTerminationValidator.class, driver.terminationValidator());
    assertEquals(1, warnings.size(), warnings::toString);
    String warning = assertInstanceOf(AeronEvent.class, warnings.get(0)).getMessage();
    assertContains(warning, properties.keySet().toArray(String[]::new));
    properties.forEach((name, value) -> assertEquals(value, System.getProperty(name)));
  }

  private static DatagramSocket bindAboveAFreePort() throws IOException {
    while (true) {
      var socket = new DatagramSocket(0, InetAddress.getLoopbackAddress());
      try {
        new DatagramSocket(socket.getLocalPort() - 1, socket.getLocalAddress()).close();
        return socket;
      } catch (BindException e) {
        socket.close();
      }
    }
  }

  @Test
  void shouldShareTheRangeOfReceivingPorts() throws IOException {
    try (var taken = bindAboveAFreePort()) {
      int highest = taken.getLocalPort();
      set("aeron.receiver.wildcard.port.range", (highest - 1) + " " + highest);

      try (MediaDriverLauncher launcher = launch(new MediaDriverContext());
          var answers = launcher.aeron().addSubscription("aeron:udp?endpoint=127.0.0.1:0", 1)) {
        Await.await("a port", () -> answers.resolvedEndpoint() != null);
        int port = Integer.parseInt(answers.resolvedEndpoint().replace("127.0.0.1:", ""));
        assertEquals(highest - 1, port);
      }
    }
    assertEquals(List.of(), warnings);
  }

  @Test
  void shouldKeepThePropertiesThatOnlyTune() throws IOException {
    set("aeron.socket.multicast.ttl", 7);
    set("aeron.perform.storage.checks", false);
    set("aeron.pre.touch.mapped.memory", true);
    set("aeron.dir", directory.resolve("new/aeron"));

    try (MediaDriverLauncher launcher = launch(new MediaDriverContext())) {
      assertTrue(launcher.aeron().context().preTouchMappedMemory());
      assertEquals(
          directory.resolve("new").toRealPath(), Path.of(launcher.directory()).getParent());
    }

    assertEquals(7, driver.socketMulticastTtl());
    assertFalse(driver.performStorageChecks());
    assertEquals(List.of(), warnings);
  }

  @Test
  void shouldNotWarnOfADirectoryThatASettingReplaces() {
    set("aeron.dir", "/");
    launch(new MediaDriverContext().baseDirectory(directory)).close();
    assertEquals(List.of(), warnings);
  }
}
