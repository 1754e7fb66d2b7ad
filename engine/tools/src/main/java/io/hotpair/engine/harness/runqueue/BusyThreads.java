package io.hotpair.engine.harness.runqueue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** The threads of a process that operations wait for: those that work most, but for the JVM's. */
final class BusyThreads {
  /** Compilers and collectors stand back for the program's own threads, or stop them all. */
  private static final Pattern OF_JVM = Pattern.compile("(C1|C2|G1|GC|VM|Sweeper) .*");

  /** One that has run for less than this part of what the busiest has does something else. */
  private static final int PART = 10;

  private BusyThreads() {}

  /**
   * Opens their accounts, by the directory of a process in /proc; none if the system has no such.
   */
  static List<ThreadAccount> of(Path process) {
    Map<Path, Long> ranNs = new HashMap<>();
    String[] tasks = process.resolve("task").toFile().list();
    for (String task : tasks == null ? new String[0] : tasks) {
      Path directory = process.resolve("task").resolve(task);
      try (ThreadAccount account = ThreadAccount.open(directory)) {
        if (!OF_JVM.matcher(Files.readString(directory.resolve("comm")).strip()).matches()) {
          ranNs.put(directory, account.ranNs());
        }
      } catch (IOException e) {
        continue; // it has ended
      }
    }
    long most = ranNs.values().stream().mapToLong(Long::longValue).max().orElse(0);
    List<ThreadAccount> busy = new ArrayList<>();
    ranNs.forEach(
        (directory, ns) -> {
          if (ns >= most / PART) {
            try {
              busy.add(ThreadAccount.open(directory));
            } catch (IOException e) {
              return; // it has ended
            }
          }
        });
    return busy;
  }
}
