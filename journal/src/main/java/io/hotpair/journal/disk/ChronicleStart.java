package io.hotpair.journal.disk;

import java.lang.invoke.MethodHandles;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import net.openhft.chronicle.core.Jvm;
import net.openhft.chronicle.core.io.BackgroundResourceReleaser;
import net.openhft.chronicle.core.shutdown.PriorityHook;
import net.openhft.chronicle.threads.DiskSpaceMonitor;

/**
 * Initializes Chronicle without the effects that it would have on the whole JVM. Every class that
 * uses Chronicle first calls {@link #ensure}. Properties that the application has set are
 * respected.
 */
public final class ChronicleStart {
  private static final String RELEASER = "background.releaser";

  /** Chronicle reads these once, so they are set only meanwhile. */
  private static final Map<String, String> WHILE_STARTING =
      Map.of(
          // Chronicle would copy any file named system.properties into the system properties, where
          // it overrides every settings file.
          Jvm.SYSTEM_PROPERTIES,
          "/dev/null",
          // One thread would poll the disk, and another unmap files some time after they are
          // closed.
          "chronicle.disk.monitor.disable",
          "true",
          RELEASER,
          "false");

  static {
    // Another class loader's copy of this class must not take the properties back half-way.
    synchronized (System.class) {
      start();
    }
  }

  private ChronicleStart() {}

  /** Returns once Chronicle is initialized. */
  public static void ensure() {
    // The static initializer does the work.
  }

  private static void start() {
    System.getProperties().putIfAbsent("chronicle.analytics.disable", "true");
    System.getProperties().putIfAbsent("chronicle.announcer.disable", "true");
    List<String> added = new ArrayList<>();
    WHILE_STARTING.forEach((key, value) -> {
      if (System.getProperties().putIfAbsent(key, value) == null) {
        added.add(key);
      }
    });
    try {
      boolean hadHook = PriorityHook.getRegisteredHook() != null;
      for (Class<?> type :
          List.of(Jvm.class, BackgroundResourceReleaser.class, DiskSpaceMonitor.class)) {
        MethodHandles.lookup().ensureInitialized(type);
      }
      if (!hadHook && added.contains(RELEASER)) {
        PriorityHook
            .clear(); // the shutdown hook has nothing to release, and would pin the class loader
      }
      JnaThread.release(); // Chronicle maps the C library too
    } catch (IllegalAccessException e) {
      throw new IllegalStateException("invariant: these classes are public", e);
    } finally {
      added.forEach(System::clearProperty);
    }
  }
}
