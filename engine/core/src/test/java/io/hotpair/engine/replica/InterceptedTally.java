package io.hotpair.engine.replica;

import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.samples.TallyService;
import java.lang.reflect.Proxy;

/** Creates a {@link TallyService} that runs a given step before one of its methods. */
final class InterceptedTally {
  private InterceptedTally() {}

  static ReplicatedService before(String methodName, Step step) {
    TallyService service = new TallyService();
    return (ReplicatedService)
        Proxy.newProxyInstance(
            ReplicatedService.class.getClassLoader(),
            new Class<?>[] {ReplicatedService.class},
            (proxy, method, arguments) -> {
              if (method.getName().equals(methodName)) {
                step.run();
              }
              return method.invoke(service, arguments);
            });
  }

  /** The step, which runs on the thread that calls the method. */
  interface Step {
    void run() throws Exception;
  }
}
