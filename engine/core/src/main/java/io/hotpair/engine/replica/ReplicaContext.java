package io.hotpair.engine.replica;

import io.hotpair.engine.JvmOptions;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.config.SettingsException;
import io.hotpair.engine.events.EventLog;
import io.hotpair.engine.events.NoticeCode;
import io.hotpair.engine.events.NoticeListener;
import io.hotpair.engine.internal.host.Host;
import io.hotpair.engine.internal.host.HostProcess;
import io.hotpair.engine.internal.launch.LaunchProfile;
import io.hotpair.engine.internal.launch.ReplicaPlan;
import io.hotpair.engine.internal.launch.ReplicaSettings;
import io.hotpair.engine.internal.snapshot.CheckedServiceFactory;
import io.hotpair.engine.internal.threads.Pulse;
import io.hotpair.engine.kernel.node.ports.StageObserver;
import io.hotpair.engine.kernel.outputs.LinkHolds;
import io.hotpair.engine.kernel.state.StateRestorer;
import io.hotpair.engine.service.OperationGenerator;
import io.hotpair.engine.service.ReplicatedService;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadFactory;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.agrona.concurrent.EpochNanoClock;
import org.agrona.concurrent.IdleStrategy;
import org.jspecify.annotations.Nullable;

/**
 * The settings, the service and the listeners for launching a {@link Replica}. Do not change a
 * context after the launch. Not thread-safe.
 */
public final class ReplicaContext {
  Settings settings = Settings.defaults();
  private ReplicatedService service;
  private CheckedServiceFactory serviceFactory;
  Supplier<OperationGenerator> warmUpGenerator;
  EventLog eventLog;
  private NoticeListener noticeListener;
  RoleListener roleListener;
  Consumer<Throwable> failureHandler = ReplicaContext::reportToStandardError;
  private final List<ReplicaPlan.Link> links = new ArrayList<>();
  private final Map<String, Settings> feeding = new LinkedHashMap<>();

  /** Receives the service after its {@code onStart}, and before it has any state. */
  Consumer<ReplicatedService> onServiceStarted = started -> {};

  /** Reads a peer's snapshot into the state. {@link #conclude} chooses one, unless a test has. */
  StateRestorer restorer;

  private HostProcess process;
  private boolean isDriven;
  private ThreadFactory threadFactory = Thread::new;
  private Supplier<IdleStrategy> idleStrategy;
  private EpochNanoClock clock;
  LaunchProfile profile = LaunchProfile.PRODUCTION;

  /** Null until {@link #conclude} has run. */
  ReplicaPlan plan;

  final Pulse noticePulse = new Pulse();

  /** Whether the replica opened the event log itself, and so must close it. */
  boolean isOwnEventLog;

  /**
   * Creates a context with the default settings, overridden by system properties.
   *
   * @throws IllegalStateException if the JVM lacks options that a replica needs.
   */
  public ReplicaContext() {
    JvmOptions.requireAll();
  }

  private static void reportToStandardError(Throwable failure) {
    System.err.println("hotpair: this replica has stopped: " + failure.getMessage());
  }

  /** Replaces all settings, for example with the result of {@link Settings#load}. */
  public ReplicaContext settings(Settings value) {
    settings = value;
    return this;
  }

  /** Sets one setting, and keeps the others. */
  public ReplicaContext set(Setting setting, Object value) {
    settings = settings.with(setting, value);
    return this;
  }

  /**
   * Sets the service that the replica runs. Either a service or a {@link #serviceFactory} is
   * required.
   */
  public ReplicaContext service(ReplicatedService value) {
    service = value;
    return this;
  }

  /**
   * Sets a factory for the service. The replica runs one instance, and replays its journal into a
   * second instance to take snapshots. On request ({@link #warmUpGenerator}, or {@code
   * hotpair.warm.up = full}), the warm-up runs two more instances for a while. Without a factory,
   * the replica takes no snapshots and does not warm up the service.
   *
   * <p>The replica keeps its serving instance until it is closed, so your application may hold it.
   * A peer's snapshot is read into that instance: see {@link ReplicatedService#readSnapshot}.
   *
   * @param value returns a new, empty instance on every call. Instances must not share mutable
   *     state. The launch calls the factory twice, and fails if it gets the same instance both
   *     times.
   */
  public ReplicaContext serviceFactory(Supplier<ReplicatedService> value) {
    serviceFactory = value == null ? null : new CheckedServiceFactory(value);
    return this;
  }

  /**
   * Asks the replica to warm up scratch instances of the service with generated operations. Those
   * instances must have no effect outside themselves. The serving instance never receives these
   * operations. This needs a {@link #serviceFactory}.
   *
   * @param value creates the generator, on a background thread. With null, the default, the warm-up
   *     does not call the service, unless {@code hotpair.warm.up} is {@code full}. It then repeats
   *     the last operations in the journal.
   */
  public ReplicaContext warmUpGenerator(@Nullable Supplier<OperationGenerator> value) {
    warmUpGenerator = value;
    return this;
  }

  /**
   * Adds a link, which feeds the outputs on another component's stream to this service as
   * operations. Each output arrives exactly once and in order, even if nodes of either component
   * fail. Configure the same links on all replicas of this component.
   *
   * <p><b>The source must know of the link, or it may delete outputs that this component still
   * needs.</b> Call {@link #feeds} on all of the source's replicas, or take their settings from
   * {@link io.hotpair.engine.config.SystemSettings#replica}.
   *
   * @param component the name of the source component, as {@link
   *     io.hotpair.engine.service.ServiceContext#link} will report it.
   * @param stream the name of the source's stream.
   * @param source the client settings for the source component.
   * @throws IllegalArgumentException if this context already has that link.
   */
  public ReplicaContext link(String component, String stream, Settings source) {
    if (links.stream()
        .anyMatch(it -> it.component().equals(component) && it.stream().equals(stream))) {
      throw new IllegalArgumentException(
          "the link " + component + "." + stream + " is added twice. Add it once");
    }
    links.add(new ReplicaPlan.Link(component, stream, source));
    return this;
  }

  /**
   * Declares that another component has a {@link #link} from one of this service's streams. This
   * replica then keeps the stream's outputs until that component has stored them, however long that
   * component is down. Settings from {@link io.hotpair.engine.config.SystemSettings#replica}
   * declare the links of their system file without this call.
   *
   * @param stream the name of this service's stream.
   * @param component the client settings for the consuming component.
   * @throws IllegalArgumentException if another cluster with the same name reads that stream.
   */
  public ReplicaContext feeds(String stream, Settings component) {
    String name = LinkHolds.nameOf(stream, component.get(Setting.CLUSTER));
    Settings other = feeding.put(name, component);
    // The two would share one hold, so the faster would release what the slower still needs.
    if (other != null
        && Stream.of(Setting.NODES, Setting.PORT_BASE, Setting.MULTICAST_GROUP)
            .anyMatch(key -> !other.get(key).equals(component.get(key)))) {
      throw new IllegalArgumentException(
          "two clusters have the link " + name + ". Give each its own " + Setting.CLUSTER.key());
    }
    return this;
  }

  /**
   * Runs the replica in a {@link ReplicaHost}, which it shares with replicas of other components.
   * By default, the replica shares nothing. Close the host after the replica.
   */
  public ReplicaContext host(ReplicaHost value) {
    process = value == null ? null : value.process();
    return this;
  }

  /**
   * Lets your own loop run the replica's duty cycle, instead of a Hotpair thread. Call {@link
   * Replica#doWork} from one thread, at least once per millisecond. This mode requires {@code
   * hotpair.threads = shared}.
   */
  public ReplicaContext drivenByCaller() {
    isDriven = true;
    return this;
  }

  /** Sets the factory for the replica's threads. The default creates plain threads. */
  public ReplicaContext threadFactory(ThreadFactory value) {
    threadFactory = value;
    return this;
  }

  /**
   * Sets the idle strategy of the duty threads, which overrides {@code hotpair.idle}.
   *
   * @param value supplies a new strategy for each thread. An exception from a strategy raises a
   *     notice.
   */
  public ReplicaContext idleStrategy(Supplier<IdleStrategy> value) {
    idleStrategy = value;
    return this;
  }

  /**
   * Sets the clock that timestamps operations while this replica is primary. Hotpair trusts this
   * clock, and does not check it against the other hosts' clocks. If the clock throws an exception,
   * Hotpair raises a notice and uses the last reading.
   *
   * <p>By default, the replica uses the host's clock, unless the other hosts' clocks show that it
   * is wrong.
   */
  public ReplicaContext clock(EpochNanoClock value) {
    clock = value;
    return this;
  }

  /**
   * Sets the event log. The caller remains responsible for closing it. By default, the replica
   * opens and closes {@code events.jsonl} in its directory.
   */
  public ReplicaContext eventLog(EventLog value) {
    eventLog = value;
    return this;
  }

  /**
   * Sets the listener for notices. A notice reports a refusal or a degraded state, such as an
   * unreachable watchdog or a nearly full disk. By default, notices go only to the event log, and
   * are not printed to standard error.
   *
   * @param value the listener, which runs on the event log's thread. An exception from the listener
   *     raises a notice.
   */
  public ReplicaContext noticeListener(NoticeListener value) {
    noticeListener = value;
    return this;
  }

  /**
   * Sets the listener for role changes, view changes, catch-up progress and divergence. The
   * listener runs on a background thread, so it does not delay operations.
   */
  public ReplicaContext roleListener(RoleListener value) {
    roleListener = value;
    return this;
  }

  /**
   * Sets the handler for fatal errors. For example, the journal cannot be written, the state has
   * diverged ({@link DivergenceException}), or the service threw an exception. The replica has
   * already stopped when the handler runs, but you must still close it. The default handler prints
   * the message to standard error.
   *
   * @param value the handler, which is called once, on its own thread. It may block, close the
   *     replica, or call {@code System.exit}.
   */
  public ReplicaContext failureHandler(Consumer<Throwable> value) {
    failureHandler = value;
    return this;
  }

  /**
   * Validates the settings, individually and in combination. {@link Replica#launch} calls this
   * method, so do not call it on a context that you will launch.
   *
   * @throws SettingsException if a setting is invalid.
   * @throws IllegalStateException if there is no service, if the service factory does not return
   *     new instances, or if this method was called before.
   */
  public ReplicaContext conclude() {
    if (plan != null) {
      throw new IllegalStateException("a ReplicaContext can be launched only once");
    }
    try {
      makePlan();
    } catch (RuntimeException | Error e) {
      if (serviceFactory != null) {
        serviceFactory.discardServing();
      }
      throw e;
    }
    return this;
  }

  private void makePlan() {
    if (serviceFactory != null) {
      if (service == null) { // an instance that the user supplied need not be empty
        onServiceStarted = serviceFactory.sharedState()::recordEmpty;
      }
      service = serviceFactory.launch(service);
    }
    if (service == null) {
      throw new IllegalStateException("the service is not set");
    }
    ReplicaSettings read = readSettings();
    isOwnEventLog = eventLog == null;
    if (isOwnEventLog) {
      eventLog = openEventLog(read);
    }
    // For measurements, a service can implement StageObserver to observe the pipeline's stages.
    StageObserver stages = service instanceof StageObserver own ? own : StageObserver.NONE;
    List<String> fed = new ArrayList<>(feeding.keySet());
    settings.outgoingLinks().forEach(it -> fed.add(LinkHolds.nameOf(it.stream(), it.cluster())));
    Supplier<ReplicatedService> serving = () -> service;
    if (serviceFactory != null) {
      serving = serviceFactory::serving;
      service = null; // a replaced instance must not stay in the heap
    }
    plan =
        new ReplicaPlan(
            read,
            new ReplicaPlan.Application(serving, serviceFactory, stages, clock, links, fed),
            new ReplicaPlan.Threading(process, isDriven, threadFactory, idleStrategy),
            profile,
            eventLog);
    if (noticeListener != null) {
      NoticeListener listener = noticeListener;
      eventLog
          .notices()
          .listen((notice, isOver) -> noticePulse.during(() -> listener.onNotice(notice, isOver)));
    }
    if (!settings.warnings().isEmpty()) {
      String warnings = String.join(" ", settings.warnings());
      eventLog.notices().raise(NoticeCode.SETTING_IGNORED, "settings", warnings);
    }
  }

  private ReplicaSettings readSettings() {
    Host host = Host.of(settings);

    if (process != null && process.hasDutyThread() != host.threads().isShared()) {
      throw settings.refuse(Setting.THREADS, "must be the same for all replicas in this process");
    }
    if (isDriven && (process != null || !host.threads().isShared())) {
      throw settings.refuse(
          Setting.THREADS,
          "must be shared if the application drives the duty cycle, and the replica must be alone"
              + " in its process");
    }
    return new ReplicaSettings(settings, host);
  }

  private EventLog openEventLog(ReplicaSettings read) {
    try {
      return EventLog.open(read.directory.resolve("events.jsonl"), "node " + read.nodeId);
    } catch (IOException e) {
      throw settings
          .refuse(Setting.DIR, "the event log cannot be opened: " + e.getMessage())
          .retryable();
    }
  }
}
