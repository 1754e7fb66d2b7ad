package io.hotpair.engine.lab.simulator.service;

import io.hotpair.engine.internal.check.UsedInstanceCheck;
import io.hotpair.engine.internal.snapshot.ServiceInstances;
import io.hotpair.engine.lab.simulator.base.Mix;
import io.hotpair.engine.process.standalone.OperationsRun;
import io.hotpair.engine.service.ReplicatedService;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * A user's service that runs alongside the simulator's own service. For each simulated operation,
 * the user's service receives the next of the given operations.
 *
 * @param services creates instances of the service, or is null if there is no service.
 * @param operations the operations that the service receives, repeated as often as needed.
 * @param seed the run's seed, which decides on the switch of the service version.
 * @param inUse the instances that have yet to free their resources.
 * @param instances the number of instances that the run has created.
 */
public record UserService(
    Supplier<ReplicatedService> services,
    UserOperations operations,
    long seed,
    Set<ReplicatedService> inUse,
    AtomicLong instances) {
  /** Most runs apply more operations than this. */
  private static final int LATEST_SWITCH = 200;

  /** No user service. */
  public static final UserService NONE = new UserService(null, List.of());

  public UserService(Supplier<ReplicatedService> services, List<byte[]> operations) {
    this(services, new UserOperations(UserOperations.anonymous(operations), ""));
  }

  public UserService(Supplier<ReplicatedService> services, UserOperations operations) {
    this(services, operations, 0, newInstanceSet(), new AtomicLong());
  }

  private static Set<ReplicatedService> newInstanceSet() {
    return Collections.newSetFromMap(new IdentityHashMap<>());
  }

  public boolean isPresent() {
    return services != null;
  }

  /** Returns a copy that tracks the instances of one simulation run. */
  public UserService forOneRun(long runSeed) {
    return new UserService(services, operations, runSeed, newInstanceSet(), new AtomicLong());
  }

  /**
   * Returns the service version for the operation that follows {@code applied} others. Odd seeds
   * start with the previous version or, because an upgrade may skip versions, with the first.
   */
  int versionAfter(long applied, int latest) {
    // Some seeds switch later, for a service that needs many operations to be set up.
    int limit = seed % 16 > 12 ? 10 * LATEST_SWITCH : LATEST_SWITCH;
    if (seed % 2 == 0 || applied > Math.floorMod(Mix.of(seed, latest), limit)) {
      return latest;
    }
    return seed % 4 == 1 ? Math.max(1, latest - 1) : 1;
  }

  /**
   * Restores snapshots into an instance that has another state (S8), which a simulation run does
   * only by chance. Returns the fault, if there is one.
   */
  public Optional<String> checkUsedInstance() {
    return UsedInstanceCheck.run(this::newRun, true);
  }

  /** Returns a run of a new instance, outside any cluster. */
  OperationsRun newRun() {
    return new OperationsRun(
        services.get(), operations.link(), operations.start(), operations.all());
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
