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
import io.hotpair.engine.internal.output.LinkHolds;
import io.hotpair.engine.internal.snapshot.CheckedServiceFactory;
import io.hotpair.engine.service.ReplicatedService;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadFactory;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.agrona.concurrent.EpochNanoClock;
import org.agrona.concurrent.IdleStrategy;

/**
 * What a {@link Replica} is launched with: settings, and the engine that it carries. Filled by one
 * thread; {@link #conclude} checks it, and nothing may be changed after that.
 */
public final class ReplicaContext {
  Settings settings = Settings.defaults();
  ReplicatedService service;
  CheckedServiceFactory serviceFactory;
  EventLog eventLog;
  private NoticeListener noticeListener;
  RoleListener roleListener;
  Consumer<Throwable> failureHandler = ReplicaContext::reportToStandardError;
  final List<FollowedLink.Source> links = new ArrayList<>();
  final List<String> feeding = new ArrayList<>();

  /** What the node shares with others; null if it is alone in its process. */
  HostProcess process;

  boolean isDriven;
  ThreadFactory threadFactory = Thread::new;
  Supplier<IdleStrategy> idleStrategy;
  EpochNanoClock clock;

  /**
   * Has the node take its place as soon as it can: it does not listen for another pair of its name,
   * nor does it rehearse failovers or wait until its code is warm, which spares clients some
   * milliseconds.
   */
  boolean isInTest;

  /** Null until it is concluded. */
  ReplicaSettings checked;

  /** Whether the replica opened its event log, and so closes it. */
  boolean isOwnEventLog;

  /**
   * Creates one with the default settings, overridden by system properties.
   *
   * @throws IllegalStateException if the JVM lacks options that a replica needs.
   */
  public ReplicaContext() {
    JvmOptions.requireAll();
  }

  private static void reportToStandardError(Throwable failure) {
    System.err.println("hotpair: this replica has stopped: " + failure.getMessage());
  }

  /**
   * Sets all settings.
   *
   * @param value for instance what {@link Settings#load} gave.
   * @return this.
   */
  public ReplicaContext settings(Settings value) {
    settings = value;
    return this;
  }

  /**
   * Sets one setting.
   *
   * @param setting to be set.
   * @param value its value.
   * @return this.
   */
  public ReplicaContext set(Setting setting, Object value) {
    settings = settings.with(setting, value);
    return this;
  }

  /**
   * Sets the service; there is no default.
   *
   * @param value the engine that the replica carries.
   * @return this.
   */
  public ReplicaContext service(ReplicatedService value) {
    service = value;
    return this;
  }

  /**
   * Sets where instances of the service come from: one is carried, another one, beside it, takes
   * snapshots from the journal. Without it the replica takes no snapshots.
   *
   * @param value returns a new, empty instance on every call; instances must share no mutable
   *     state. It is called twice at launch, which fails if it returns the same instance twice.
   * @return this.
   */
  public ReplicaContext serviceFactory(Supplier<ReplicatedService> value) {
    serviceFactory = value == null ? null : new CheckedServiceFactory(value);
    return this;
  }

  /**
   * Takes what another component says on a stream as operations, each exactly once and in order,
   * whatever dies on either side. All replicas of this component are given the same links.
   *
   * @param component that says it, as the service knows it by {@link
   *     io.hotpair.engine.service.ServiceContext#link}.
   * @param stream on which it does.
   * @param source settings of that component, as for a client.
   * @return this.
   */
  public ReplicaContext link(String component, String stream, Settings source) {
    links.add(new FollowedLink.Source(component, stream, source));
    return this;
  }

  /**
   * Keeps what this component says on a stream until another one, which is linked to it, has taken
   * it, however long that is away.
   *
   * @param stream that feeds the other one.
   * @param component settings of the other one, as for a client.
   * @return this.
   */
  public ReplicaContext feeds(String stream, Settings component) {
    feeding.add(LinkHolds.nameOf(stream, component.get(Setting.CLUSTER)));
    return this;
  }

  /**
   * Has the replica share a process with those of other components; by default it is alone.
   *
   * @param value closed after the replica.
   * @return this.
   */
  public ReplicaContext host(ReplicaHost value) {
    process = value == null ? null : value.process();
    return this;
  }

  /**
   * Has the program's own loop do all duties, for engines that own their thread: it calls {@link
   * Replica#doWork} again and again, at least every millisecond, from one thread. That takes {@code
   * hotpair.threads = shared}.
   *
   * @return this.
   */
  public ReplicaContext drivenByCaller() {
    isDriven = true;
    return this;
  }

  /**
   * Sets who makes the replica's threads.
   *
   * @param value by default they are plain ones.
   * @return this.
   */
  public ReplicaContext threadFactory(ThreadFactory value) {
    threadFactory = value;
    return this;
  }

  /**
   * Sets what duty threads do while there is nothing to do, in place of {@code hotpair.idle}.
   *
   * @param value gives a new one for each thread. An exception from a strategy raises a notice.
   * @return this.
   */
  public ReplicaContext idleStrategy(Supplier<IdleStrategy> value) {
    idleStrategy = value;
    return this;
  }

  /**
   * Sets where operations get their time from while this replica is primary. What it says is taken
   * as it is, though the clocks of the other hosts may differ.
   *
   * @param value by default the host's clock, unless the other hosts' clocks show that it is wrong.
   *     If it throws, Hotpair raises a notice and uses its last reading.
   * @return this.
   */
  public ReplicaContext clock(EpochNanoClock value) {
    clock = value;
    return this;
  }

  /**
   * Sets the event log; by default {@code events.jsonl} in the replica's directory. Whoever opened
   * it closes it.
   *
   * @param value the log.
   * @return this.
   */
  public ReplicaContext eventLog(EventLog value) {
    eventLog = value;
    return this;
  }

  /**
   * Sets who hears of what is refused or degraded while the replica runs, such as a watchdog that
   * is silent or a disk that is nearly full. By default that goes to the event log only: a library
   * says nothing on its host's standard error unasked.
   *
   * @param value called by the event log's thread. An exception from it raises a notice.
   * @return this.
   */
  public ReplicaContext noticeListener(NoticeListener value) {
    noticeListener = value;
    return this;
  }

  /**
   * Sets who is told of the replica's place: primary, hot, catching up, dropped, diverged.
   *
   * @param value called by a thread that neither sequences nor applies.
   * @return this.
   */
  public ReplicaContext roleListener(RoleListener value) {
    roleListener = value;
    return this;
  }

  /**
   * Sets what is told when the replica can no longer carry on: its journal cannot be written, its
   * state diverged ({@link DivergenceException}), its service threw. The replica has fallen silent
   * by then and is to be closed.
   *
   * @param value called once, on a thread of its own. It may block, close the replica, or call
   *     {@code System.exit}. By default the message goes to standard error.
   * @return this.
   */
  public ReplicaContext failureHandler(Consumer<Throwable> value) {
    failureHandler = value;
    return this;
  }

  /**
   * Checks the settings and their relations.
   *
   * @return this.
   * @throws SettingsException if one of them cannot be used.
   * @throws IllegalStateException if there is no service, if the service factory does not return
   *     new instances, or if the context was concluded before.
   */
  public ReplicaContext conclude() {
    if (checked != null) {
      throw new IllegalStateException("a ReplicaContext can be launched only once");
    }
    if (serviceFactory != null) {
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
    checked = read;
    if (noticeListener != null) {
      eventLog.notices().listen(noticeListener);
    }
    if (!settings.warnings().isEmpty()) {
      String warnings = String.join(" ", settings.warnings());
      eventLog.notices().raise(NoticeCode.SETTING_IGNORED, "settings", warnings);
    }
    return this;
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
      throw settings.refuse(Setting.DIR, "the event log cannot be opened: " + e.getMessage());
    }
  }
}
