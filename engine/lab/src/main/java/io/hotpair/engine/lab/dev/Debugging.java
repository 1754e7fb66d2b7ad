package io.hotpair.engine.lab.dev;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.lab.harness.JavaCommand;
import io.hotpair.engine.lab.harness.PairObserver;
import io.hotpair.engine.lab.harness.Site;
import io.hotpair.engine.lab.harness.Testbed;
import io.hotpair.engine.process.CommandException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;

/**
 * Starts the nodes with a debugger's agent, and without the timeouts that a breakpoint would hit.
 */
final class Debugging implements Testbed {
  private static final String HOST = "127.0.0.1";
  private static final int NODES = 2;
  private static final Duration SESSION_TIMEOUT = Duration.ofDays(1);

  private final int firstPort;

  Debugging(int firstPort) {
    this.firstPort = firstPort;
    for (int port = firstPort; port < firstPort + NODES; port++) {
      try {
        new ServerSocket(port, 1, InetAddress.getByName(HOST)).close();
      } catch (IOException e) {
        throw new CommandException(
            "the debug port " + port + " is not available. Choose another with --debug=PORT", e);
      }
    }
  }

  @Override
  public Settings adapt(String process, Settings settings) {
    return settings
        .with(Setting.SUSPECT_SILENT, false)
        .with(Setting.PROGRESS_TIMEOUT_MS, 0)
        .with(Setting.SESSION_TIMEOUT_MS, SESSION_TIMEOUT);
  }

  @Override
  public List<String> command(String process, List<String> arguments) {
    int nodeId = PairObserver.nodeOf(process);
    String agent = "-agentlib:jdwp=transport=dt_socket,server=y,suspend=n,quiet=y,address=";
    List<String> options = nodeId < 0 ? List.of() : List.of(agent + addressOf(nodeId));
    return JavaCommand.of(options, JavaCommand.MAIN_CLASS, arguments);
  }

  private String addressOf(int nodeId) {
    return HOST + ":" + (firstPort + nodeId);
  }

  /** Returns what the user must know before setting a breakpoint. */
  List<String> instructions() {
    return List.of(
        "Attach a debugger to "
            + (Site.nameOf(0) + " at " + addressOf(0))
            + (", or to " + Site.nameOf(1) + " at " + addressOf(1))
            + ". A node at a breakpoint causes no failover.",
        "To outlast a breakpoint, clients also need -D"
            + (Setting.SESSION_TIMEOUT_MS.key() + "=" + SESSION_TIMEOUT.toMillis())
            + ", or that file.");
  }
}
