package io.hotpair.benchmarks.remote;

import io.hotpair.benchmarks.system.Cores;
import io.hotpair.engine.JvmOptions;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.Collectors;

/** Builds the script for one session from {@code session.sh}. */
final class SessionScript {
  /** The line with which the script requests the next file. */
  static final String REQUEST = "hotpair-next-file";

  private static final List<String> CLIENT_OPTIONS =
      List.of("-Xms512m", "-Xmx2g", "-XX:MaxDirectMemorySize=8g");
  private static final List<String> SERVER_OPTIONS = List.of("-Xmx256m", "-XX:TieredStopAtLevel=1");

  /** The variables that affect the measured processes. */
  private static final List<String> VARIABLES =
      List.of("HOTPAIR_CHILD_OPTIONS", "HOTPAIR_WARM_UP", "HOTPAIR_PORTS");

  /** A copy is abandoned if it is slower than this, because the connection may be broken. */
  private static final long MIN_BYTES_PER_SECOND = 50_000;

  /** How long a checked host waits for its turn to receive the files. */
  private static final long MAX_WAIT_S = 7_200;

  private SessionScript() {}

  static String of(Login login, Role role, Cores cores, Payload payload) throws IOException {
    // The braces make a truncated script a syntax error.
    StringJoiner script = new StringJoiner("\n", "{\n", "\n}\n");
    try (InputStream functions = SessionScript.class.getResourceAsStream("session.sh")) {
      script.add(new String(functions.readAllBytes(), StandardCharsets.UTF_8));
    }
    script.add("request=" + REQUEST);
    script.add("parent=" + quote(path(login.directory())));
    script.add("java_home=" + quote(login.javaHome().isEmpty() ? "" : path(login.javaHome())));
    script.add("cores=" + cores);
    for (String name : VARIABLES) {
      Optional.ofNullable(System.getenv(name))
          .ifPresent(value -> script.add("export " + name + "=" + quote(value)));
    }
    script.add("prepare");
    script.add("receive tmp/go 1 " + MAX_WAIT_S); // the other hosts are checked meanwhile
    for (Map.Entry<String, Path> file : payload.filesFor(role).entrySet()) {
      long bytes = Files.size(file.getValue());
      long seconds = HostAgent.SILENCE_S + bytes / MIN_BYTES_PER_SECOND;
      script.add("receive " + quote(file.getKey()) + " " + bytes + " " + seconds);
    }
    // Busy threads get the last cores, so a server's agent stays on the first.
    Object mask = role == Role.CLIENT ? cores : cores.numbers().get(0);
    List<String> arguments = new ArrayList<>(JvmOptions.list());
    arguments.addAll(List.of("-XX:+UseSerialGC", "-XX:-UsePerfData", "-Djava.io.tmpdir=tmp"));
    arguments.addAll(role == Role.CLIENT ? CLIENT_OPTIONS : SERVER_OPTIONS);
    arguments.addAll(List.of("-cp", payload.classPath(), HostAgent.class.getName()));
    script.add(
        "run "
            + mask
            + " "
            + arguments.stream().map(SessionScript::quote).collect(Collectors.joining(" ")));
    return script.toString();
  }

  /** A session starts in the user's home directory, so a relative path is below it. */
  private static String path(String text) {
    return text.startsWith("/") ? text : "./" + text.replaceFirst("^~(/|$)", "");
  }

  private static String quote(String text) {
    return "'" + text.replace("'", "'\\''") + "'";
  }
}
