package io.hotpair.engine.lab.drill;

import io.hotpair.engine.flow.OperationSource;
import io.hotpair.engine.lab.drill.proof.AnswerLog;
import io.hotpair.engine.lab.drill.proof.ClientHistory;
import io.hotpair.engine.lab.harness.ChildProcess;
import io.hotpair.engine.lab.harness.load.LoadObserver;
import io.hotpair.engine.lab.harness.load.LoadTrace;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs clients in separate processes, one at a time, so that a drill can kill them. Each client
 * immediately records its operations and answers in a trace file. Not thread-safe.
 */
final class KillableClients {
  private static final long END_TIMEOUT_MS = 10_000;
  private static final int MOST_OPERATIONS = 200_000;
  private static final int FIRST_SEED = 1000;

  private final DrillPlan plan;
  private final DrilledSystem system;
  private final List<ChildProcess> processes = new ArrayList<>();
  private int lastFlowing = -1;

  KillableClients(DrillPlan plan, DrilledSystem system) {
    this.plan = plan;
    this.system = system;
  }

  /** Starts the next client, with its own session and operations. */
  void start(Pace pace) {
    int index = processes.size();
    List<String> options = new ArrayList<>();
    options.addAll(List.of("--seed", Long.toString(seed(index))));
    options.addAll(List.of("--rate", Long.toString(Math.max(1, pace.rate() / plan.clients()))));
    options.addAll(List.of("--count", Integer.toString(MOST_OPERATIONS - 1)));
    options.addAll(List.of("--trace", trace(index).toString()));
    plan.othersOrders().ifPresent(file -> options.addAll(List.of("--operations", file.toString())));
    List<String> command = system.site().clientCommand("load", options.toArray(String[]::new));
    processes.add(system.fleet().startClient(Fault.CLIENT + "-" + index, command));
  }

  private long seed(int index) {
    return plan.seed() + FIRST_SEED + index;
  }

  private Path trace(int index) {
    return system.site().directory().resolve(Fault.CLIENT + "-" + index + ".trace");
  }

  ChildProcess current() {
    return processes.get(processes.size() - 1);
  }

  /** Returns whether the current client has offered an operation. */
  boolean isFlowing() throws IOException {
    int last = processes.size() - 1;
    if (lastFlowing != last && LoadTrace.read(trace(last), LoadObserver.NONE) != 0) {
      lastFlowing = last;
    }
    return lastFlowing == last;
  }

  /**
   * Kills the current client, and returns the history of every client that offered an operation.
   */
  List<ClientHistory> histories() throws IOException, InterruptedException {
    List<ClientHistory> histories = new ArrayList<>();
    for (int i = 0; i < processes.size(); i++) {
      processes.get(i).kill();
      processes.get(i).awaitEnd(END_TIMEOUT_MS);
      AnswerLog answers = new AnswerLog(MOST_OPERATIONS);
      long sessionId = LoadTrace.read(trace(i), answers);
      if (sessionId != 0) {
        answers.offerMayBeMissing();
        long seed = seed(i);
        histories.add(new ClientHistory(sessionId, answers, () -> operations(seed), true));
      }
    }
    return histories;
  }

  private OperationSource operations(long seed) {
    return plan.service().open(plan.othersOrders(), seed, MOST_OPERATIONS);
  }
}
