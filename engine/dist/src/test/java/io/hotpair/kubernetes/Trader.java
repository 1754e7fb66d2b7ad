package io.hotpair.kubernetes;

import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.util.List;

/** A pod that keeps sending operations to the gateways, and exits if one is lost or repeated. */
final class Trader implements AutoCloseable {
  private static final String SCRIPT =
      """
      import os, struct, sys, time
      sys.path.append("/opt/service")
      from hotpair_client import Client, Login
      client = Client([("hotpair-gateway", 9870)], Login("alice", sys.argv[1]), None, 600)
      last = None
      while True:
          if os.path.exists("/tmp/negative"):
              os.remove("/tmp/negative")
              client.send(struct.pack("=q", -1))
              assert client.receive().data == b""
          number = client.send(struct.pack("=q", 1))
          answer = client.receive()
          count = struct.unpack("=q", answer.data)[0]
          assert answer.number == number and last in (None, count - 1), (number, last, answer)
          print(last := count)
          time.sleep(0.01)
      """;

  private final Pod pod;

  Trader(Platform platform) throws IOException {
    pod = Pod.of(platform, platform.archive().object("deployment/hotpair-gateway"), 99);
    pod.schedule();
    pod.start(pod.container("python3", "-uc", SCRIPT, platform.password()));
  }

  Pod pod() {
    return pod;
  }

  /** Returns the number of operations that the service has applied for this trader. */
  long answers() {
    return counts().size();
  }

  /** Returns the service's answers so far. */
  List<Long> counts() {
    pod.assertRunning();
    String text = pod.output();
    assertFalse(text.contains("Traceback"), text);
    return text.substring(0, text.lastIndexOf('\n') + 1).lines().map(Long::valueOf).toList();
  }

  /** Sends one operation at which the service throws. The trader expects an empty answer. */
  void sendNegativeQuantity() {
    pod.container("touch", "/tmp/negative").expect(0);
  }

  @Override
  public void close() {
    pod.close();
  }
}
