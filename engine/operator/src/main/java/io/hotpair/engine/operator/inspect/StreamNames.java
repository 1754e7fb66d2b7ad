package io.hotpair.engine.operator.inspect;

import io.hotpair.engine.internal.snapshot.ServiceInstances;
import io.hotpair.engine.kernel.state.OutputStreams;
import io.hotpair.engine.kernel.state.ReplicatedState;
import io.hotpair.engine.service.ReplicatedService;
import java.util.List;

/** Discovers the public streams of a service. */
public final class StreamNames {
  private StreamNames() {}

  /**
   * Returns the service's stream names, starting with stream 1. Pass a new service instance, which
   * this method discards.
   */
  public static List<String> of(ReplicatedService service) {
    OutputStreams streams = streamsOf(service);
    return streams == null ? List.of() : streams.names();
  }

  /**
   * Returns whether the service can publish outputs, either on streams or to owners. Pass a new
   * service instance, which this method discards.
   */
  public static boolean hasOutputs(ReplicatedService service) {
    return streamsOf(service) != null;
  }

  private static OutputStreams streamsOf(ReplicatedService service) {
    // The output can be null, because no record is applied.
    return ServiceInstances.use(service, it -> new ReplicatedState(it, null, 1).outputStreams());
  }
}
