package io.hotpair.benchmarks.remote;

import io.hotpair.engine.command.OneLineErrors;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Serves one ssh session on another host. It exits when its input ends or the launcher's heartbeats
 * stop. The session's script then kills all remaining processes, and deletes the directories.
 */
public final class HostAgent {
  /** A broken connection may never close the input, so silence for this long also ends it. */
  static final long SILENCE_S = 30;

  private static final long REPORT_MS = 20;

  private final PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
  private final Workplace workplace = new Workplace(this::send);
  private final Calls calls = new Calls(this::send, HostAgent::fail);
  private final RemoteProcesses processes = new RemoteProcesses(calls);

  /** Works apart from the reading thread, which must never wait for the output. */
  private final ScheduledExecutorService worker = Executors.newSingleThreadScheduledExecutor();

  private volatile long heardNs = System.nanoTime();

  private HostAgent() {}

  public static void main(String[] arguments) {
    Thread.setDefaultUncaughtExceptionHandler((thread, error) -> fail(error));
    try {
      new HostAgent().serve();
      exit(0);
    } catch (IOException e) {
      fail(e);
    }
  }

  @SuppressWarnings("FutureReturnValueIgnored") // a task that fails ends the session
  private void serve() throws IOException {
    worker.scheduleWithFixedDelay(this::report, 0, REPORT_MS, TimeUnit.MILLISECONDS);
    Executors.newSingleThreadScheduledExecutor()
        .scheduleWithFixedDelay(this::checkSilence, 1, 1, TimeUnit.SECONDS);
    send(new Message.Ready());
    Executors.newSingleThreadScheduledExecutor()
        .scheduleWithFixedDelay(() -> send(new Message.Heartbeat()), 1, 1, TimeUnit.SECONDS);
    var in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    for (String line = in.readLine(); line != null; line = in.readLine()) {
      heardNs = System.nanoTime();
      MessageLines.decode(line).ifPresent(this::onMessage);
    }
  }

  private void onMessage(Message message) {
    if (message instanceof Message.Call call) {
      worker.execute(() -> answer(call));
    } else if (message instanceof Message.Reply reply) {
      calls.onReply(reply);
    } else if (message instanceof Message.Logged logged) {
      RemoteHosts.onLogged(logged);
    } else if (message instanceof Message.Exited exited) {
      processes.onExited(exited);
    } else if (message instanceof Message.Run run) {
      new Thread(new Comparison(run.job(), calls, processes, out, this::send), "bench").start();
    }
  }

  private void answer(Message.Call call) {
    try {
      String result = MessageLines.toJson(call.request().executeOn(workplace));
      send(new Message.Reply(call.id(), false, result));
    } catch (Exception | LinkageError e) {
      send(new Message.Reply(call.id(), true, OneLineErrors.describe(e)));
    }
  }

  private void report() {
    try {
      workplace.report();
    } catch (IOException | RuntimeException e) {
      fail(e);
    }
  }

  private void checkSilence() {
    if (System.nanoTime() - heardNs > TimeUnit.SECONDS.toNanos(SILENCE_S)) {
      exit(1);
    }
  }

  private void send(Message message) {
    out.println(MessageLines.encode(message));
  }

  private static void fail(Throwable error) {
    try {
      System.err.println(OneLineErrors.describe(error));
    } finally {
      exit(1);
    }
  }

  /** Skips the rigs' shutdown hooks, which would wait for the lost connection. */
  private static void exit(int code) {
    try {
      // The script does this too, unless it has been killed.
      ProcessHandle.current().children().forEach(ProcessHandle::destroyForcibly);
    } finally {
      Runtime.getRuntime().halt(code);
    }
  }
}
