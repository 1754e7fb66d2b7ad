package io.hotpair.engine.lab.simulator.service;

import io.hotpair.engine.internal.snapshot.ServiceInstances;
import io.hotpair.engine.service.ReplicatedService;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/**
 * A user's service that runs alongside the simulator's own service. For each simulated operation,
 * the user's service receives one of the given operations.
 *
 * @param services creates instances of the service, or is null if there is no service.
 * @param operations the operations that the service receives, repeated as often as needed.
 * @param inUse the instances that have yet to free their resources.
 */
public record UserService(
    Supplier<ReplicatedService> services, List<byte[]> operations, Set<ReplicatedService> inUse) {
  /** No user service. */
  public static final UserService NONE = new UserService(null, List.of());

  public UserService(Supplier<ReplicatedService> services, List<byte[]> operations) {
    this(services, operations, Collections.newSetFromMap(new IdentityHashMap<>()));
  }

  public boolean isPresent() {
    return services != null;
  }

  /** Returns a copy that tracks the instances of one simulation run. */
  public UserService forOneRun() {
    return new UserService(services, operations);
  }

  ReplicatedService create() {
    ReplicatedService service = services.get();
    if (ServiceInstances.freesItself(service)) {
      inUse.add(service);
    }
    return service;
  }

  void discard(ReplicatedService service) {
    inUse.remove(service);
    ServiceInstances.discard(service);
  }

  /** Ends a run. Simulated processes crash or are abandoned, so they discard nothing. */
  public void discardAll() {
    List.copyOf(inUse).forEach(this::discard);
  }
}
