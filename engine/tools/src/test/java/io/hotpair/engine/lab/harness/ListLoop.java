package io.hotpair.engine.lab.harness;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;

/** Prints how many bytes a loop over a list allocates after JIT compilation. */
final class ListLoop {
  private static final int LOOPS = 1_000_000;
  private static final int ROUNDS = 5;

  private final ArrayList<Integer> list = new ArrayList<>(List.of(1, 2, 3));
  private long sum;

  public static void main(String[] args) {
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long self = Thread.currentThread().getId();
    ListLoop loop = new ListLoop();
    long allocated = 0;
    for (int round = 0; round < ROUNDS; round++) {
      long before = threads.getThreadAllocatedBytes(self);
      for (int i = 0; i < LOOPS; i++) {
        loop.run();
      }
      allocated = threads.getThreadAllocatedBytes(self) - before;
    }
    System.out.println(allocated / LOOPS);
  }

  private void run() {
    for (int each : list) {
      sum += each;
    }
  }
}
