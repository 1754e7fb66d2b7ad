package io.hotpair.engine.kernel.state;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.service.ForwardingService;
import io.hotpair.engine.service.ReplicatedService;
import java.lang.reflect.Array;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ForwardingServiceTest {
  private static Object zeroOf(Class<?> type) {
    return type == void.class ? null : Array.get(Array.newInstance(type, 1), 0);
  }

  @Test
  void shouldForwardEveryCallback() throws ReflectiveOperationException {
    List<Method> reached = new ArrayList<>();
    Object wrapped =
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {ReplicatedService.class},
            (proxy, method, arguments) -> {
              reached.add(method);
              return zeroOf(method.getReturnType());
            });
    ReplicatedService wrapper = new ForwardingService((ReplicatedService) wrapped) {};
    List<Method> callbacks = List.of(ReplicatedService.class.getMethods());

    for (Method callback : callbacks) {
      callback.invoke(
          wrapper,
          Stream.of(callback.getParameterTypes()).map(ForwardingServiceTest::zeroOf).toArray());
    }

    assertEquals(callbacks, reached);
  }
}
