package io.hotpair.engine.kernel.node;

import java.lang.reflect.Proxy;

/** Creates stubs whose methods do nothing and return false, 0 or null. */
public final class Silent {
  private Silent() {}

  public static <T> T of(Class<T> type) {
    return except(type, (methodName, arguments) -> null);
  }

  /** Creates a stub that passes each method call to {@code call}. */
  public static <T> T except(Class<T> type, Call call) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (proxy, method, arguments) -> {
              Object result = call.with(method.getName(), arguments);
              if (result == null && method.getReturnType() == boolean.class) {
                return false;
              }
              if (result == null && method.getReturnType() == int.class) {
                return 0;
              }
              return result == null && method.getReturnType() == long.class ? 0L : result;
            }));
  }

  /** The behavior of a stub's methods. */
  public interface Call {
    /** Returns the method's result, or null for the default. */
    Object with(String methodName, Object... arguments);
  }
}
