package io.hotpair.transport.channel;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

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
  void shouldSeeEachChangeAtOnceAndLeaveTheJvmsCacheAlone(@TempDir Path directory)
      throws IOException {
    Process child =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "@" + Path.of(System.getProperty("hotpair.home"), ".mvn", "java-options"),
                "-Djdk.net.hosts.file=" + directory.resolve("hosts"),
                "-cp",
                System.getProperty("java.class.path"),
                Child.class.getName())
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    try {
      assertEquals(
          List.of("127.0.0.2", "unknown", "127.0.0.3", "the JVM still has 127.0.0.2"),
          new String(child.getInputStream().readAllBytes(), UTF_8).lines().toList());
    } finally {
      child.destroyForcibly();
    }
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
