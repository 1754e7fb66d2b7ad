package io.hotpair.engine.kernel.state;

import java.util.Arrays;

/**
 * A binary heap of timers, ordered by deadline and then by correlation id. The order is the same on
 * every node and after a restore. Each timer stores its index, so that removal stays cheap with
 * hundreds of thousands of timers. The heap allocates only when it grows.
 */
final class TimerHeap {
  private static final int INITIAL_CAPACITY = 64;

  /** A timer. Remove it from the heap before changing its fields. */
  static final class Timer {
    private static final int ABSENT = -1;

    long correlationId;
    long deadlineNs;
    private int index = ABSENT;

    private boolean isBefore(Timer other) {
      return deadlineNs == other.deadlineNs
          ? correlationId < other.correlationId
          : deadlineNs < other.deadlineNs;
    }
  }

  private Timer[] timers = new Timer[INITIAL_CAPACITY];
  private int size;

  /** Returns the earliest timer, or null if the heap is empty. */
  Timer first() {
    return timers[0];
  }

  boolean contains(Timer timer) {
    return timer.index != Timer.ABSENT;
  }

  /** Adds a timer, which must not be in the heap already. */
  void add(Timer timer) {
    if (size == timers.length) {
      timers = Arrays.copyOf(timers, 2 * size);
    }
    siftUp(size++, timer);
  }

  /** Removes a timer if it is in the heap. */
  void remove(Timer timer) {
    int index = timer.index;
    if (index == Timer.ABSENT) {
      return;
    }
    timer.index = Timer.ABSENT;
    Timer last = timers[--size];
    timers[size] = null;
    if (last != timer) {
      siftDown(index, last);
      siftUp(last.index, last);
    }
  }

  private void siftUp(int from, Timer timer) {
    int index = from;
    while (index > 0 && timer.isBefore(timers[(index - 1) / 2])) {
      put(index, timers[(index - 1) / 2]);
      index = (index - 1) / 2;
    }
    put(index, timer);
  }

  private void siftDown(int from, Timer timer) {
    int index = from;
    int child = earlierChild(index);
    while (child < size && timers[child].isBefore(timer)) {
      put(index, timers[child]);
      index = child;
      child = earlierChild(index);
    }
    put(index, timer);
  }

  private int earlierChild(int index) {
    int left = 2 * index + 1;
    return left + 1 < size && timers[left + 1].isBefore(timers[left]) ? left + 1 : left;
  }

  private void put(int index, Timer timer) {
    timers[index] = timer;
    timer.index = index;
  }

  /** Removes all timers. The removed {@link Timer} objects must not be reused. */
  void clear() {
    Arrays.fill(timers, 0, size, null);
    size = 0;
  }
}
