package io.hotpair.engine.internal.node;

import java.lang.reflect.Proxy;

/** Creates stubs whose methods do nothing and return false, 0 or null. */
final class Silent {
  private Silent() {}

  static <T> T of(Class<T> type) {
    return except(type, (methodName, arguments) -> null);
  }

  /** Creates a stub that passes each method call to {@code call}. */
  static <T> T except(Class<T> type, Call call) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (proxy, method, arguments) -> {
              Object result = call.with(method.getName(), arguments);
              if (result == null && method.getReturnType() == boolean.class) {
                return false;
              }
              return result == null && method.getReturnType() == long.class ? 0L : result;
            }));
  }

  /** The behavior of a stub's methods. */
  interface Call {
    /** Returns the method's result, or null for the default. */
    Object with(String methodName, Object... arguments);
  }
}
