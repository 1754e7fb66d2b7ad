package io.hotpair.transport.channel;

import io.aeron.CommonContext;
import io.aeron.driver.NameResolverAgent;
import io.aeron.exceptions.AeronEvent;
import io.hotpair.transport.task.BackgroundTask;
import io.hotpair.transport.task.TaskFailedEvent;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.agrona.ErrorHandler;

/**
 * Resolves host names for an embedded driver. The driver's threads get the last known address
 * immediately, without allocating. Background threads look all names up again and again, because a
 * reply from the old address does not prove that the same host still has it.
 */
public final class HostNames implements NameResolverAgent {
  /** The local address of a socket that sends to both IPv6 and IPv4 hosts. */
  static final String ANY_V6 = "::";

  /** Limits the load on the name server. */
  public static final long LOOKUP_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

  /** With a single thread, a name that times out would delay the other hosts' new addresses. */
  private static final int MAX_THREADS = 4;

  private static final String NAME = "hotpair-host-names";

  private static final String CACHE_WARNING =
      "Hotpair cannot bypass this JVM's DNS cache, so a host that returns with a new address may be"
          + " unreachable for 30 s. Start the JVM with --add-opens=java.base/java.net=ALL-UNNAMED,"
          + " or set the security properties networkaddress.cache.ttl and"
          + " networkaddress.cache.negative.ttl to 1.";

  private final HostLookup lookup;
  private final long lookupIntervalNs;
  private final ErrorHandler events;
  private final Map<String, Host> hosts = new ConcurrentHashMap<>();
  private final ScheduledThreadPoolExecutor executor =
      new ScheduledThreadPoolExecutor(
          1, HostNames::newThread, new ThreadPoolExecutor.DiscardPolicy());

  /** Whether the sockets that send to hosts can send to IPv6 addresses. */
  private volatile boolean isV6;

  private Runnable cycleTask = () -> {};

  private static final class Host {
    private final String name;
    private volatile InetAddress address;
    private boolean isUnresolvedReported;

    private Host(String name) {
      this.name = name;
    }
  }

  /**
   * Creates a resolver.
   *
   * @param lookupIntervalNs the time between two lookups of a name, above 0.
   * @param events receives one event when a host cannot be resolved, and one for each new address.
   */
  public HostNames(HostLookup lookup, long lookupIntervalNs, ErrorHandler events) {
    this.lookupIntervalNs = lookupIntervalNs;
    this.lookup = lookup;
    this.events = events;
  }

  private static Thread newThread(Runnable work) {
    Thread thread = new Thread(work, NAME);
    thread.setDaemon(true);
    return thread;
  }

  @Override
  public InetAddress resolve(String name, String uriParamName, boolean isReResolution) {
    Host known = hosts.get(name);
    if (known != null) {
      return known.address;
    }
    if (HostEndpoints.isLiteral(name)) {
      InetAddress address = literal(name);
      isV6 |= uriParamName.equals(CommonContext.MDC_CONTROL_PARAM_NAME) && name.equals(ANY_V6);
      return address;
    }
    if (hosts.isEmpty() && !UncachedHostLookup.isAvailable()) {
      events.onError(new AeronEvent(CACHE_WARNING));
    }
    Host host = new Host(name);
    hosts.put(name, host);
    executor.setCorePoolSize(Math.min(hosts.size(), MAX_THREADS));
    follow(host);
    return host.address;
  }

  private static InetAddress literal(String name) {
    try {
      return InetAddress.getByName(name);
    } catch (UnknownHostException e) {
      return null;
    }
  }

  private void follow(Host host) {
    Runnable task =
        BackgroundTask.retried(() -> lookUp(host), TaskFailedEvent.reportTo(events, NAME));
    task.run();
    var unused =
        executor.scheduleWithFixedDelay(
            task, lookupIntervalNs, lookupIntervalNs, TimeUnit.NANOSECONDS);
  }

  private void lookUp(Host host) {
    InetAddress former = host.address;
    try {
      InetAddress now = choose(List.of(lookup.addressesOf(host.name)), former);
      if (now != null && !now.equals(former)) {
        if (former != null || host.isUnresolvedReported) {
          events.onError(
              new HostNameEvent(host.name, true, "has the address " + now.getHostAddress()));
        }
        host.isUnresolvedReported = false;
        host.address = now;
      }
    } catch (UnknownHostException e) {
      // Keep the last address. Some networks remove the name of a host while the host is down.
    }
    if (host.address == null && !host.isUnresolvedReported) {
      host.isUnresolvedReported = true;
      events.onError(
          new HostNameEvent(
              host.name,
              false,
              "cannot be resolved, so nothing is sent to it. Start that host, or correct its"
                  + " name"));
    }
  }

  /**
   * Chooses an address, and prefers the previous address while the host still has it. A server
   * listens in its first address's family, so a partial answer must not fix the other for good.
   */
  private InetAddress choose(List<InetAddress> all, InetAddress former) {
    InetAddress first =
        all.stream().filter(each -> isV6 || each instanceof Inet4Address).findFirst().orElse(null);
    boolean isSameFamily = first instanceof Inet4Address == former instanceof Inet4Address;
    return former != null && isSameFamily && all.contains(former) ? former : first;
  }

  /**
   * Returns whether an error is Aeron's own report of an unresolved host, which Aeron repeats every
   * 5 s.
   */
  public static boolean isRepetition(Throwable error) {
    return String.valueOf(error.getMessage()).contains("could not re-resolve");
  }

  /** Adds a task to this agent, the only one that a driver runs for us in every threading mode. */
  public void onEachCycle(Runnable task) {
    cycleTask = task;
  }

  @Override
  public int doWork() {
    cycleTask.run();
    return 0;
  }

  @Override
  public void onClose() {
    executor.shutdownNow();
  }
}
