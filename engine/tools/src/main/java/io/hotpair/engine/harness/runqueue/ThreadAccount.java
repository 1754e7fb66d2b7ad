package io.hotpair.engine.harness.runqueue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** What Linux's scheduler tells of a thread in {@code /proc/PID/task/TID/schedstat}. One thread. */
final class ThreadAccount implements AutoCloseable {
  private static final int LONGEST = 80;

  private final FileChannel file;
  private final ByteBuffer text = ByteBuffer.allocateDirect(LONGEST);
  private final byte[] bytes = new byte[LONGEST];
  private long ranNs;
  private long waitedNs;
  private long turns;

  private ThreadAccount(FileChannel file) {
    this.file = file;
  }

  /** Opens and reads a thread's, by its directory. */
  static ThreadAccount open(Path task) throws IOException {
    ThreadAccount account = new ThreadAccount(FileChannel.open(task.resolve("schedstat")));
    try {
      account.read();
      return account;
    } catch (IOException e) {
      account.close();
      throw e;
    }
  }

  /** Reads it again; fails once the thread has ended. */
  void read() throws IOException {
    text.clear();
    int length = Math.max(0, file.read(text, 0));
    text.flip().get(bytes, 0, length);
    String[] fields =
        new String(bytes, 0, length, StandardCharsets.US_ASCII).strip().split(" ", -1);
    if (fields.length != 3) {
      throw new IOException("no account");
    }
    ranNs = Long.parseLong(fields[0]);
    waitedNs = Long.parseLong(fields[1]);
    turns = Long.parseLong(fields[2]);
  }

  long ranNs() {
    return ranNs;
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
