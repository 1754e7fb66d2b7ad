package io.hotpair.engine.internal.snapshot;

import com.sun.management.ThreadMXBean;
import io.hotpair.engine.kernel.state.StateRestorer;
import io.hotpair.engine.service.ReplicatedService;
import java.lang.management.ManagementFactory;
import java.lang.ref.WeakReference;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/**
 * Wraps a user's service factory and rejects any instance that the factory has returned before.
 * Replaying the journal into an instance that is already in use would corrupt its state.
 * Thread-safe.
 */
public final class CheckedServiceFactory implements Supplier<ReplicatedService> {
  /**
   * The number of recently returned instances that are remembered to detect reuse. The serving
   * instance is remembered in addition.
   */
  private static final int REMEMBERED = 64;

  private final Supplier<ReplicatedService> factory;
  private final Deque<WeakReference<ReplicatedService>> recent = new ArrayDeque<>();
  private final SharedStateCheck sharedState = new SharedStateCheck();
  private volatile ReplicatedService serving;
  private final AtomicBoolean ownsServing = new AtomicBoolean();
  private long initialBytes;
  private Throwable probeFailure;

  /**
   * Signals that the factory broke its contract, as opposed to throwing an exception of its own.
   */
  private static final class ContractViolation extends IllegalStateException {
    private static final long serialVersionUID = 1L;

    ContractViolation(String what) {
      super(
          "the service factory returned "
              + what
              + ". It must create a new, empty instance on every call, as MyService::new does:"
              + " each node and each background snapshot needs its own. With Spring, use a"
              + " prototype-scoped bean and pass ObjectProvider::getObject.");
    }
  }

  public CheckedServiceFactory(Supplier<ReplicatedService> factory) {
    this.factory = factory;
  }

  /**
   * Returns a new service instance.
   *
   * @throws IllegalStateException if the factory returns null, or an instance that it has returned
   *     before.
   */
  @Override
  public ReplicatedService get() {
    ReplicatedService service = factory.get();
    if (service == null) {
      throw new ContractViolation("null");
    }
    remember(service);
    return service;
  }

  private synchronized void remember(ReplicatedService service) {
    if (service == serving || recent.stream().anyMatch(known -> known.refersTo(service))) {
      throw new ContractViolation(
          "the same instance of " + service.getClass().getName() + " twice");
    }
    if (recent.size() == REMEMBERED) {
      recent.removeFirst();
    }
    recent.addLast(new WeakReference<>(service));
  }

  /**
   * Returns the instance that the replica will serve with. Calls the factory twice in total, so
   * that a singleton is rejected at launch. Call this once, before any other thread uses this
   * factory.
   *
   * @param given the instance that the user supplied, or null to get one from the factory
   * @throws IllegalStateException if the factory returns null, or returns the same instance twice
   */
  public ReplicatedService launch(ReplicatedService given) {
    serving = given == null ? getAndMeasure() : given;
    ownsServing.set(given == null);
    if (factory instanceof CheckedServiceFactory) {
      return serving; // the test kit has already compared the instances of its two nodes
    }
    if (given != null) {
      probe();
    }
    // Probing must not exhaust the heap. If it is skipped, get() still protects the serving state.
    if (probeFailure == null && 2 * initialBytes < Runtime.getRuntime().maxMemory()) {
      probe();
    }
    return serving;
  }

  /** Discards the serving instance, unless the user supplied it or it is already discarded. */
  public void discardServing() {
    if (ownsServing.getAndSet(false)) {
      ServiceInstances.discard(serving);
    }
  }

  /** Returns the serving instance, or null while it is being replaced. */
  public ReplicatedService serving() {
    return serving;
  }

  /** Returns how the replica reads a peer's snapshot (S8). Call this after {@link #launch}. */
  public StateRestorer restorer(StateRestorer inPlace) {
    return isOfCommand() && ownsServing.get()
        ? StateRestorer.intoNew(this::replaceServing)
        : inPlace;
  }

  /** Returns whether one of Hotpair's commands runs the service, and so owns the JVM. */
  public boolean isOfCommand() {
    return factory instanceof OwnedServices;
  }

  private ReplicatedService replaceServing() {
    discardServing();
    serving = null; // the heap need not have room for both instances
    serving = get();
    ownsServing.set(true);
    return serving;
  }

  private void probe() {
    try {
      ReplicatedService other = getAndMeasure();
      try {
        sharedState.compareFields(serving, other);
      } finally {
        ServiceInstances.discard(other);
      }
    } catch (ContractViolation e) {
      throw e;
    } catch (Throwable e) {
      probeFailure = e; // the node can serve without a second instance
    }
  }

  /** The heap's use would include other threads' garbage, and a collection could lower it. */
  private ReplicatedService getAndMeasure() {
    ThreadMXBean threads = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
    long before = threads.getCurrentThreadAllocatedBytes();
    ReplicatedService service = get();
    long allocated = threads.getCurrentThreadAllocatedBytes() - before;
    initialBytes = Math.min(allocated, JvmHeap.INSTANCE.usedBytes()); // the rest was garbage
    return service;
  }

  /** Returns the check that each further instance must pass once it has started. */
  public SharedStateCheck sharedState() {
    return sharedState;
  }

  /** Returns the approximate heap size of an empty instance, as measured in {@link #launch}. */
  public long initialBytes() {
    return initialBytes;
  }

  /**
   * Returns the exception that the factory threw when {@link #launch} requested an extra instance,
   * or null if there was none.
   */
  public Throwable probeFailure() {
    return probeFailure;
  }
}
