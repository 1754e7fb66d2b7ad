package io.hotpair.engine.kernel.node;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.function.BiConsumer;

/** Lets a test watch the calls to a real object, or make them fail. */
public final class Spy {
  private Spy() {}

  /** Returns an object that passes each method's name and arguments to {@code before} first. */
  public static <T> T on(Class<T> type, T target, BiConsumer<String, Object[]> before) {
    return overriding(
        type,
        target,
        (method, arguments) -> {
          before.accept(method, arguments);
          return null;
        });
  }

  /** Returns an object that calls the target only if {@code first} returns null. */
  public static <T> T overriding(Class<T> type, T target, Silent.Call first) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (proxy, method, arguments) -> {
              Object result = first.with(method.getName(), arguments);
              try {
                return result != null ? result : method.invoke(target, arguments);
              } catch (InvocationTargetException e) {
                throw e.getCause();
              }
            }));
  }
}
