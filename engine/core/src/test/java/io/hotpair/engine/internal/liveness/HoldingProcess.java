package io.hotpair.engine.internal.liveness;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.agrona.concurrent.SystemNanoClock;

/** A process that holds a liveness connection and an ordinary connection until it is killed. */
final class HoldingProcess {
  private HoldingProcess() {}

  public static void main(String[] args) throws IOException {
    InetAddress host = InetAddress.getLoopbackAddress();
    LivenessClient lifeline =
        new LivenessClient(
            new InetSocketAddress(host, Integer.parseInt(args[0])),
            new LivenessClient.Identity(() -> 9, 0, () -> 1),
            System.err::println,
            SystemNanoClock.INSTANCE,
            null);
    try (Socket ordinary = new Socket(host, Integer.parseInt(args[1]));
        AgentRunner runner =
            new AgentRunner(
                new SleepingMillisIdleStrategy(10), Throwable::printStackTrace, null, lifeline)) {
      ordinary.getOutputStream().write(1);
      runner.run();
    }
  }
}
