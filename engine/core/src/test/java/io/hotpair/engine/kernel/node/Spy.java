package io.hotpair.engine.kernel.node;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.function.BiConsumer;

/** Lets a test watch the calls to a real object, or make them fail. */
public final class Spy {
  private Spy() {}

  /** Returns an object that passes each method's name and arguments to {@code before} first. */
  public static <T> T on(Class<T> type, T target, BiConsumer<String, Object[]> before) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (proxy, method, arguments) -> {
              before.accept(method.getName(), arguments);
              try {
                return method.invoke(target, arguments);
              } catch (InvocationTargetException e) {
                throw e.getCause();
              }
            }));
  }
}
