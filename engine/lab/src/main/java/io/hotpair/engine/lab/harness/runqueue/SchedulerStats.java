package io.hotpair.engine.lab.harness.runqueue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.agrona.CloseHelper;

/**
 * Reads a thread's Linux scheduler statistics from {@code /proc/PID/task/TID/schedstat}. Not
 * thread-safe.
 */
final class SchedulerStats implements AutoCloseable {
  private static final int LONGEST = 80;

  /**
   * Matches the names of the JVM's compiler and garbage collector threads. These threads are not
   * sampled, because they either yield to the application's threads or stop all of those threads.
   */
  private static final Pattern OF_JVM = Pattern.compile("(C1|C2|G1|GC|VM|Sweeper) .*");

  /**
   * The divisor that defines a busy thread. A thread is busy if it has used at least {@code 1 /
   * PART} of the CPU time of the busiest thread.
   */
  private static final int PART = 10;

  private final FileChannel file;
  private final ByteBuffer text = ByteBuffer.allocateDirect(LONGEST);
  private long ranNs;
  private long waitedNs;
  private long turns;

  private SchedulerStats(Path task) throws IOException {
    file = FileChannel.open(task.resolve("schedstat"));
  }

  /**
   * Opens the statistics of a process's busiest application threads, which are the threads that
   * operations wait for. Returns an empty list if the system has no such statistics.
   *
   * @param process the process's directory in {@code /proc}
   */
  static List<SchedulerStats> ofBusy(Path process) {
    List<SchedulerStats> own = new ArrayList<>();
    String[] tasks = process.resolve("task").toFile().list();
    for (String task : tasks == null ? new String[0] : tasks) {
      Path directory = process.resolve("task").resolve(task);
      SchedulerStats account = null;
      try {
        if (!OF_JVM.matcher(Files.readString(directory.resolve("comm")).strip()).matches()) {
          account = new SchedulerStats(directory);
          account.read();
          own.add(account);
        }
      } catch (IOException e) {
        CloseHelper.quietClose(account); // The thread has exited.
      }
    }
    long least = own.stream().mapToLong(account -> account.ranNs).max().orElse(0) / PART;
    own.stream().filter(account -> account.ranNs < least).forEach(CloseHelper::quietClose);
    return own.stream().filter(account -> account.ranNs >= least).toList();
  }

  /** Rereads the statistics. Throws if the thread has exited. */
  void read() throws IOException {
    file.read(text.clear(), 0);
    String[] fields =
        StandardCharsets.US_ASCII.decode(text.flip()).toString().strip().split(" ", -1);
    if (fields.length != 3) {
      throw new IOException("no account");
    }
    ranNs = Long.parseLong(fields[0]);
    waitedNs = Long.parseLong(fields[1]);
    turns = Long.parseLong(fields[2]);
  }

  /**
   * Returns the total time that the thread has waited for a core, excluding a wait that is still in
   * progress.
   */
  long waitedNs() {
    return waitedNs;
  }

  /** Returns how many times the thread has been scheduled. */
  long turns() {
    return turns;
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
