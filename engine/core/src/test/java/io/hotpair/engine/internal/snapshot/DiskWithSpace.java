package io.hotpair.engine.internal.snapshot;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.function.LongSupplier;

/** The real disk, except that a test chooses its free space. */
final class DiskWithSpace {
  private DiskWithSpace() {}

  static Disk of(LongSupplier freeBytes) {
    InvocationHandler handler =
        (proxy, method, arguments) -> {
          try {
            return method.getName().equals("freeBytes")
                ? freeBytes.getAsLong()
                : method.invoke(LocalDisk.INSTANCE, arguments);
          } catch (InvocationTargetException e) {
            throw e.getCause();
          }
        };
    return (Disk)
        Proxy.newProxyInstance(Disk.class.getClassLoader(), new Class<?>[] {Disk.class}, handler);
  }
}
