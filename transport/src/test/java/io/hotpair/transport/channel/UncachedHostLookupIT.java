package io.hotpair.transport.channel;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.testing.Program;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs in a separate JVM, because a JVM selects its hosts file only at startup. */
class UncachedHostLookupIT {
  private static final String HOST = "node-b.test";

  @Test
  void shouldSeeEachChangeAtOnceAndLeaveTheJvmsCacheAlone(@TempDir Path directory) {
    List<String> options = List.of("-Djdk.net.hosts.file=" + directory.resolve("hosts"));
    Program.Result child = Program.java(options, Child.class).run();
    assertEquals(
        List.of("127.0.0.2", "unknown", "127.0.0.3", "the JVM still has 127.0.0.2"),
        child.out().lines().toList(),
        child.err());
  }

  static final class Child {
    private Child() {}

    public static void main(String[] arguments) throws IOException {
      lookUp("127.0.0.2 " + HOST);
      InetAddress.getAllByName(HOST);
      lookUp("");
      lookUp("127.0.0.3 " + HOST);
      System.out.println("the JVM still has " + InetAddress.getAllByName(HOST)[0].getHostAddress());
    }

    private static void lookUp(String hostsFile) throws IOException {
      Files.writeString(Path.of(System.getProperty("jdk.net.hosts.file")), hostsFile + "\n");
      try {
        System.out.println(UncachedHostLookup.addressesOf(HOST)[0].getHostAddress());
      } catch (UnknownHostException e) {
        System.out.println("unknown");
      }
    }
  }
}
