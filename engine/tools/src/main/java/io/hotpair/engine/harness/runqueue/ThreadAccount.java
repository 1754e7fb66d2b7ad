package io.hotpair.engine.harness.runqueue;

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

/** What Linux's scheduler tells of a thread in {@code /proc/PID/task/TID/schedstat}. One thread. */
final class ThreadAccount implements AutoCloseable {
  private static final int LONGEST = 80;

  /** Compilers and collectors stand back for the program's own threads, or stop them all. */
  private static final Pattern OF_JVM = Pattern.compile("(C1|C2|G1|GC|VM|Sweeper) .*");

  /** One that has run for less than this part of what the busiest has does something else. */
  private static final int PART = 10;

  private final FileChannel file;
  private final ByteBuffer text = ByteBuffer.allocateDirect(LONGEST);
  private long ranNs;
  private long waitedNs;
  private long turns;

  private ThreadAccount(Path task) throws IOException {
    file = FileChannel.open(task.resolve("schedstat"));
  }

  /**
   * Opens those that operations wait for, by the directory of a process in /proc: of the threads
   * that work most, but for the JVM's. None if the system has no such.
   */
  static List<ThreadAccount> ofBusy(Path process) {
    List<ThreadAccount> own = new ArrayList<>();
    String[] tasks = process.resolve("task").toFile().list();
    for (String task : tasks == null ? new String[0] : tasks) {
      Path directory = process.resolve("task").resolve(task);
      ThreadAccount account = null;
      try {
        if (!OF_JVM.matcher(Files.readString(directory.resolve("comm")).strip()).matches()) {
          account = new ThreadAccount(directory);
          account.read();
          own.add(account);
        }
      } catch (IOException e) {
        CloseHelper.quietClose(account); // it has ended
      }
    }
    long least = own.stream().mapToLong(account -> account.ranNs).max().orElse(0) / PART;
    own.stream().filter(account -> account.ranNs < least).forEach(CloseHelper::quietClose);
    return own.stream().filter(account -> account.ranNs >= least).toList();
  }

  /** Reads it again; fails once the thread has ended. */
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

  /** Time in which it was ready to run and had no core, of waits that have ended. */
  long waitedNs() {
    return waitedNs;
  }

  /** How often it was given a core. */
  long turns() {
    return turns;
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
