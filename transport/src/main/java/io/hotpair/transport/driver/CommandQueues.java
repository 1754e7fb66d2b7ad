package io.hotpair.transport.driver;

import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.hotpair.transport.TransportException;
import java.lang.reflect.Method;
import org.agrona.concurrent.OneToOneConcurrentArrayQueue;
import org.agrona.concurrent.status.CountersReader;

/**
 * Replaces the queues between the agents of a media driver that has only one thread.
 *
 * <p>Aeron's queues hold 1,024 commands, and its conductor spins while a queue is full. With one
 * thread, nobody can empty that queue. A node would therefore hang for good if more streams than
 * that ended together, as they do when a partition cuts off many clients.
 */
final class CommandQueues {
  /** Runs each command at once. The sender and the receiver need no further turn for it either. */
  private static final class Immediate extends OneToOneConcurrentArrayQueue<Runnable> {
    Immediate() {
      super(2);
    }

    @Override
    public boolean offer(Runnable command) {
      command.run();
      return true;
    }
  }

  private CommandQueues() {}

  /** Call this once the threading mode and the length of the counters are final. */
  static void install(MediaDriver.Context driver) {
    ThreadingMode mode = driver.threadingMode();
    if (mode != ThreadingMode.INVOKER && mode != ThreadingMode.SHARED) {
      return;
    }
    set(driver, "senderCommandQueue", new Immediate());
    set(driver, "receiverCommandQueue", new Immediate());
    // Freeing term buffers is slow, so it stays at one buffer in each duty cycle. The queue cannot
    // fill, because every stream has several counters, and new streams wait behind the old ones.
    int counters = driver.counterValuesBufferLength() / CountersReader.COUNTER_LENGTH;
    set(driver, "nativeResourceAgentCommandQueue", new OneToOneConcurrentArrayQueue<>(counters));
  }

  /** Aeron has no API for its queues. {@link SupportedLibraries} fixes its version. */
  private static void set(
      MediaDriver.Context driver, String name, OneToOneConcurrentArrayQueue<Runnable> queue) {
    try {
      Method setter =
          MediaDriver.Context.class.getDeclaredMethod(name, OneToOneConcurrentArrayQueue.class);
      setter.setAccessible(true);
      setter.invoke(driver, queue);
    } catch (ReflectiveOperationException e) {
      throw new TransportException("this version of Aeron is not supported: " + e, e);
    }
  }
}
