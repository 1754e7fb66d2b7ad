package io.hotpair.journal.disk;

import com.sun.jna.NativeLibrary;
import com.sun.jna.internal.Cleaner;
import java.lang.reflect.Field;
import org.jspecify.annotations.Nullable;

/**
 * Lets JNA's cleaner thread end, so that an undeployed application leaves no thread behind. The
 * thread ends after 30 seconds with nothing to watch. But it watches every mapping of the C
 * library, which lives as long as the class loader that the thread itself keeps alive. JNA has no
 * API for this.
 */
public final class JnaThread {
  private JnaThread() {}

  /**
   * Stops watching the mappings of the C library. They stay usable, because their handle is the
   * process's own, and closing that has no effect. Call this after such a mapping was made.
   */
  public static void release() {
    try {
      Object process = field(NativeLibrary.getProcess(), "handle");
      Cleaner cleaner = Cleaner.getCleaner();
      synchronized (cleaner) {
        for (Object entry = field(cleaner, "firstCleanable"); entry != null; ) {
          Object next = field(entry, "next");
          Object task = field(entry, "cleanupTask");
          boolean isLibrary =
              task != null && task.getClass().getEnclosingClass() == NativeLibrary.class;
          if (isLibrary && process != null && process.equals(field(task, "handle"))) {
            ((Cleaner.Cleanable) entry).clean();
          }
          entry = next;
        }
      }
    } catch (ReflectiveOperationException | RuntimeException | LinkageError e) {
      // With another version of JNA, or on the module path, one idle thread remains.
    }
  }

  private static @Nullable Object field(Object owner, String name)
      throws ReflectiveOperationException {
    Field field = owner.getClass().getDeclaredField(name);
    field.setAccessible(true);
    return field.get(owner);
  }
}
