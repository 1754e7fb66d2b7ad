package io.hotpair.benchmarks.remote;

import java.util.ArrayList;
import java.util.List;

/**
 * How to reach the hosts, and where to work on them.
 *
 * @param sshConfig a configuration file for ssh, or empty for the user's own
 * @param directory the directory in which each session creates its own
 * @param javaHome the JDK, or empty for the one on each host's {@code PATH}
 */
public record Login(String sshConfig, String directory, String javaHome) {
  /**
   * Returns the command that runs a script of the given length from its input. The login shell may
   * be any shell, so it gets no user's text.
   */
  List<String> command(String host, int scriptLength) {
    // Ctrl-C reaches ssh too. It must stay connected until the host has cleaned up.
    List<String> command =
        new ArrayList<>(List.of("sh", "-c", "trap '' INT; exec ssh \"$@\"", "sh"));
    if (!sshConfig.isEmpty()) {
      command.addAll(List.of("-F", sshConfig));
    }
    for (String option :
        List.of(
            "RequestTTY=no",
            "RemoteCommand=none",
            "ClearAllForwardings=yes",
            "ControlPath=none", // a shared connection would carry the user's other sessions
            "ConnectTimeout=30",
            "ServerAliveInterval=5",
            "ServerAliveCountMax=6")) {
      command.addAll(List.of("-o", option));
    }
    command.addAll(
        List.of("--", host, "exec sh -c 'eval \"$(timeout 60 head -c " + scriptLength + ")\"'"));
    return command;
  }
}
