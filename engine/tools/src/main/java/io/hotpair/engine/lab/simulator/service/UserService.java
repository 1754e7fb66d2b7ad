package io.hotpair.engine.lab.simulator.service;

import io.hotpair.engine.service.ReplicatedService;
import java.util.List;
import java.util.function.Supplier;

/**
 * A user's service that runs alongside the simulator's own service. For each simulated operation,
 * the user's service receives one of the given operations.
 *
 * @param services creates instances of the service, or is null if there is no service.
 * @param operations the operations that the service receives, repeated as often as needed.
 */
public record UserService(Supplier<ReplicatedService> services, List<byte[]> operations) {
  /** No user service. */
  public static final UserService NONE = new UserService(null, List.of());

  public boolean isPresent() {
    return services != null;
  }
}
