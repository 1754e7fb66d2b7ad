package io.hotpair.engine.internal.snapshot;

import io.hotpair.engine.kernel.state.SnapshotException;
import io.hotpair.engine.service.ForwardingService;
import io.hotpair.engine.service.ReplicatedService;
import java.lang.reflect.Proxy;
import java.util.function.Function;

/** Ends the life of the service instances that Hotpair has created. */
public final class ServiceInstances {
  private ServiceInstances() {}

  /** Lets an instance free its resources. Call this once, as its last callback. Never throws. */
  public static void discard(ReplicatedService service) {
    try {
      service.onInstanceDiscarded();
    } catch (Throwable e) { // nothing depends on the instance any more
      report(service, e);
    }
  }

  private static void report(ReplicatedService service, Throwable failure) {
    try {
      System.err.println(
          "hotpair: "
              + service.getClass().getName()
              + ".onInstanceDiscarded threw "
              + SnapshotException.textOf(failure));
    } catch (OutOfMemoryError e) {
      // The instance may fill the heap. Only the caller can free it, by dropping the instance.
    }
  }

  /** Runs a task with a new instance, and then discards the instance. */
  public static <T> T use(ReplicatedService service, Function<ReplicatedService, T> task) {
    try {
      return task.apply(service);
    } finally {
      discard(service);
    }
  }

  /**
   * Returns whether a service overrides {@link ReplicatedService#onInstanceDiscarded}. A generated
   * proxy does not count, because it overrides every method.
   */
  public static boolean freesItself(ReplicatedService service) {
    Class<?> type = service.getClass();
    while (type.getName().contains("$$")) { // a subclass from Spring or Guice
      type = type.getSuperclass();
    }
    try {
      Class<?> declaring = type.getMethod("onInstanceDiscarded").getDeclaringClass();
      if (declaring == ForwardingService.class) {
        return freesItself(((ForwardingService) service).delegate());
      }
      return !Proxy.isProxyClass(type) && declaring != ReplicatedService.class;
    } catch (NoSuchMethodException | LinkageError e) {
      return false; // another method may refer to an optional library
    }
  }
}
