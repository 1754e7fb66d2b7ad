package io.hotpair.engine.config;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Builds {@link Settings} from typed values. Not thread-safe.
 *
 * <pre>{@code
 * Settings settings =
 *     Settings.builder()
 *         .nodes(Map.of(0, "10.0.0.1", 1, "10.0.0.2"))
 *         .directory(Path.of("/var/lib/hotpair"))
 *         .durability(DurabilityMode.FORCED_WHEN_ALONE)
 *         .sessionTimeout(Duration.ofSeconds(10))
 *         .build();
 * }</pre>
 *
 * <p>Each method checks its value against {@link Setting#allowedValues} and throws {@link
 * SettingsException} if the value is not allowed. Addresses, files and rules that involve several
 * settings are checked when a process is launched. Use {@link #set} for settings without a method.
 */
public final class SettingsBuilder {
  private Settings settings;

  SettingsBuilder(Settings start) {
    settings = start;
  }

  /**
   * Sets the value of any setting. The value is a string, or a {@link Duration}, {@link Path},
   * number, boolean or enum constant that fits the setting. An empty string is allowed only if the
   * setting's default is empty.
   */
  public SettingsBuilder set(Setting setting, Object value) {
    Settings changed = settings.with(setting, required(setting, value));
    if (!changed.get(setting).isEmpty()) {
      changed.checked(setting);
    } else if (!setting.defaultValue().isEmpty()) {
      throw changed.refuse(
          setting, "is empty; leave it out for its default, " + setting.defaultValue());
    }
    settings = changed;
    return this;
  }

  /** Sets the name of the cluster ({@link Setting#CLUSTER}). */
  public SettingsBuilder cluster(String name) {
    return set(Setting.CLUSTER, name);
  }

  /** Sets the host of every node, by node id ({@link Setting#NODES}). */
  public SettingsBuilder nodes(Map<Integer, String> hosts) {
    return set(Setting.NODES, hostList(hosts));
  }

  /** Sets the host of every observer, by id ({@link Setting#OBSERVERS}). */
  public SettingsBuilder observers(Map<Integer, String> hosts) {
    return set(Setting.OBSERVERS, hostList(hosts));
  }

  /** Sets the id of the node or observer that this process runs ({@link Setting#NODE_ID}). */
  public SettingsBuilder nodeId(int id) {
    return set(Setting.NODE_ID, id);
  }

  /** Sets the host of the only watchdog ({@link Setting#WATCHDOG_HOST}). */
  public SettingsBuilder watchdogHost(String host) {
    return set(Setting.WATCHDOG_HOST, host);
  }

  /**
   * Sets the hosts of several watchdogs, each as {@code HOST} or {@code HOST:PORT} ({@link
   * Setting#WATCHDOGS}).
   */
  public SettingsBuilder watchdogs(List<String> hosts) {
    return set(Setting.WATCHDOGS, String.join(",", hosts));
  }

  /** Sets the directory of a node's journal or a watchdog's register ({@link Setting#DIR}). */
  public SettingsBuilder directory(Path directory) {
    return set(Setting.DIR, directory);
  }

  /** Sets how processes exchange messages ({@link Setting#CHANNEL}). */
  public SettingsBuilder channel(ChannelMode mode) {
    return set(Setting.CHANNEL, mode);
  }

  /** Sets the address of the network interface to use ({@link Setting#INTERFACE}). */
  public SettingsBuilder interfaceAddress(String address) {
    return set(Setting.INTERFACE, address);
  }

  /** Sets the IPv4 multicast group ({@link Setting#MULTICAST_GROUP}). */
  public SettingsBuilder multicastGroup(String address) {
    return set(Setting.MULTICAST_GROUP, address);
  }

  /** Sets the first of the cluster's 100 ports ({@link Setting#PORT_BASE}). */
  public SettingsBuilder portBase(int port) {
    return set(Setting.PORT_BASE, port);
  }

  /** Sets the maximum length of a datagram ({@link Setting#MTU}). */
  public SettingsBuilder mtu(int bytes) {
    return set(Setting.MTU, bytes);
  }

  /** Sets the directory of the media driver ({@link Setting#AERON_DIR}). */
  public SettingsBuilder aeronDirectory(Path directory) {
    return set(Setting.AERON_DIR, directory);
  }

  /** Sets the file with the key that authenticates datagrams ({@link Setting#KEY_FILE}). */
  public SettingsBuilder keyFile(Path file) {
    return set(Setting.KEY_FILE, file);
  }

  /** Sets the file that lists clients with keys of their own ({@link Setting#CLIENT_KEYS}). */
  public SettingsBuilder clientKeys(Path file) {
    return set(Setting.CLIENT_KEYS, file);
  }

  /** Sets the maximum length of an operation ({@link Setting#OPERATION_MAX_LENGTH}). */
  public SettingsBuilder operationMaxLength(int bytes) {
    return set(Setting.OPERATION_MAX_LENGTH, bytes);
  }

  /** Sets how many operations a client may have in flight ({@link Setting#SESSION_WINDOW}). */
  public SettingsBuilder sessionWindow(int operations) {
    return set(Setting.SESSION_WINDOW, operations);
  }

  /** Sets how long a silent client keeps its session ({@link Setting#SESSION_TIMEOUT_MS}). */
  public SettingsBuilder sessionTimeout(Duration timeout) {
    return set(Setting.SESSION_TIMEOUT_MS, timeout);
  }

  /**
   * Sets the shortest silence after which the watchdog suspects a node ({@link
   * Setting#PATIENCE_FLOOR_US}).
   */
  public SettingsBuilder failureDetectionTimeout(Duration timeout) {
    return set(Setting.PATIENCE_FLOOR_US, timeout);
  }

  /** Sets the interval between a node's heartbeats ({@link Setting#HEARTBEAT_INTERVAL_US}). */
  public SettingsBuilder heartbeatInterval(Duration interval) {
    return set(Setting.HEARTBEAT_INTERVAL_US, interval);
  }

  /** Sets when a node fsyncs before it acknowledges a record ({@link Setting#DURABILITY}). */
  public SettingsBuilder durability(DurabilityMode mode) {
    return set(Setting.DURABILITY, mode);
  }

  /**
   * Sets the interval of background fsyncs, or zero for one second ({@link
   * Setting#FORCE_INTERVAL_US}).
   */
  public SettingsBuilder fsyncInterval(Duration interval) {
    return set(Setting.FORCE_INTERVAL_US, interval);
  }

  /** Sets how work is spread over threads ({@link Setting#THREADS}). */
  public SettingsBuilder threads(ThreadingMode mode) {
    return set(Setting.THREADS, mode);
  }

  /** Sets what idle duty threads do ({@link Setting#IDLE}). */
  public SettingsBuilder idle(IdlePolicy policy) {
    return set(Setting.IDLE, policy);
  }

  /** Sets what the watchdog's idle thread does ({@link Setting#WATCHDOG_IDLE}). */
  public SettingsBuilder watchdogIdle(IdlePolicy policy) {
    return set(Setting.WATCHDOG_IDLE, policy);
  }

  /**
   * Sets the longest time between snapshots, or zero for no limit ({@link
   * Setting#SNAPSHOT_INTERVAL_S}).
   */
  public SettingsBuilder snapshotInterval(Duration interval) {
    return set(Setting.SNAPSHOT_INTERVAL_S, interval);
  }

  /** Sets the age at which outputs are deleted ({@link Setting#OUTPUT_LOG_HOURS}). */
  public SettingsBuilder outputRetention(Duration time) {
    return set(Setting.OUTPUT_LOG_HOURS, time);
  }

  /** Sets what happens to old journal segments ({@link Setting#RETENTION}). */
  public SettingsBuilder retention(RetentionPolicy policy) {
    return set(Setting.RETENTION, policy);
  }

  /** Sets where old journal segments are archived ({@link Setting#RETENTION_ARCHIVE_DIR}). */
  public SettingsBuilder archiveDirectory(Path directory) {
    return set(Setting.RETENTION_ARCHIVE_DIR, directory);
  }

  /** Returns the settings. The builder can be used again. */
  public Settings build() {
    return settings;
  }

  private static Object required(Setting setting, @Nullable Object value) {
    if (value == null) {
      throw new SettingsException(setting.key() + " is null; leave it out for its default");
    }
    return value;
  }

  private static String hostList(Map<Integer, String> hosts) {
    return new TreeMap<>(hosts)
        .entrySet().stream()
            .map(host -> host.getKey() + "=" + host.getValue())
            .collect(Collectors.joining(","));
  }
}
