package io.hotpair.engine.operator.doctor;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.internal.host.ClientKeysFile;
import io.hotpair.engine.internal.host.HeartbeatInterval;
import io.hotpair.engine.internal.host.KeyFile;
import io.hotpair.engine.internal.host.SiteSettings;
import io.hotpair.engine.kernel.model.ProcessIds;
import io.hotpair.engine.kernel.model.Site;
import io.hotpair.transport.channel.ChannelSpec;
import io.hotpair.transport.channel.Channels;
import io.hotpair.transport.channel.StreamKind;
import io.hotpair.transport.channel.Topology;
import io.hotpair.transport.keys.WireKey;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Compares two hosts' settings and keys. It sends only a key's id, as every signed datagram does.
 */
final class Agreement {
  private static final String KEY = "key";
  private static final String NONE = "none";
  private static final int MAX_VALUE_LENGTH = 60;

  /** Hosts that differ in these entries use different ports or groups. */
  private static final Set<String> WIRING =
      Set.of(
          Setting.MULTICAST_REPLICATION_GROUP.key(),
          Setting.CHANNEL.key(),
          Setting.MULTICAST_GROUP.key(),
          Setting.NODES.key(),
          Setting.OBSERVERS.key(),
          Setting.SITES.key(),
          Setting.WATCHDOGS.key());

  private static final List<Setting> CLUSTER_WIDE =
      List.of(Setting.OPERATION_MAX_LENGTH, Setting.SESSION_WINDOW, Setting.DIGEST_INTERVAL);

  /** A cluster runs although these entries differ, for example during a rolling change. */
  private final Set<String> advisory = new HashSet<>();

  private final Map<String, String> own = new TreeMap<>();
  private final List<WireKey> accepted = new ArrayList<>();

  Agreement(Setup setup) {
    Settings settings = setup.settings();
    Topology topology = setup.topology();
    put(Setting.CLUSTER.key(), settings.get(Setting.CLUSTER));
    put(Setting.CHANNEL.key(), settings.get(Setting.CHANNEL));
    put(Setting.NODES.key(), addresses(setup, topology.nodeIds()));
    if (setup.isMulticast()) {
      put(Setting.MULTICAST_GROUP.key(), topology.group());
    }
    if (setup.role() != Setup.Role.CLIENT) {
      put(Setting.OBSERVERS.key(), addresses(setup, topology.observerIds()));
      put(
          Setting.SITES.key(),
          SiteSettings.of(settings).all().stream().map(Agreement::describe).toList());
      put(Setting.WATCHDOGS.key(), topology.watchdogs().stream().map(Agreement::resolved).toList());
      advise(
          Setting.HEARTBEAT_INTERVAL_US,
          TimeUnit.NANOSECONDS.toMicros(HeartbeatInterval.ofNs(settings)));
      advise(Setting.PATIENCE_FLOOR_US, settings.getLong(Setting.PATIENCE_FLOOR_US));
    }
    String keys = settings.get(Setting.KEY_FILE);
    accepted.addAll(keys.isEmpty() ? List.of() : KeyFile.read(Path.of(keys)));
    put(KEY, accepted.isEmpty() ? NONE : accepted.get(0));
    if (setup.role() == Setup.Role.REPLICA) {
      CLUSTER_WIDE.forEach(setting -> put(setting.key(), settings.getLong(setting)));
      advise(Setting.SERVICE, settings.get(Setting.SERVICE));
      advise(Setting.DURABILITY, settings.get(Setting.DURABILITY));
      advise(Setting.TRANSFER_WINDOW_BYTES, settings.getLong(Setting.TRANSFER_WINDOW_BYTES));
      if (setup.isMulticast()) {
        ChannelSpec records =
            new Channels(topology).publication(StreamKind.RECORDS, topology.nodeIds().first());
        put(
            Setting.MULTICAST_REPLICATION_GROUP.key(),
            Traffic.endpoint(records.channel()).getHostString());
      }
      String clients = settings.get(Setting.CLIENT_KEYS);
      if (!clients.isEmpty()) {
        ClientKeysFile.read(Path.of(clients)).forEach(client -> accepted.addAll(client.keys()));
      }
    }
  }

  private static String resolved(InetSocketAddress watchdog) {
    return Hosts.resolve(watchdog.getHostString()).getHostAddress() + ":" + watchdog.getPort();
  }

  private static List<String> addresses(Setup setup, Set<Integer> ids) {
    return ids.stream()
        .map(id -> id + "=" + setup.hosts().replicas().get(id).getHostAddress())
        .toList();
  }

  private void advise(Setting setting, Object value) {
    advisory.add(setting.key());
    put(setting.key(), value);
  }

  /** Abbreviates long values, because a greeting must pass a path that drops large datagrams. */
  private void put(String name, Object value) {
    String text = value.toString();
    if (text.length() > MAX_VALUE_LENGTH) {
      text = text.substring(0, MAX_VALUE_LENGTH) + "... #" + Integer.toHexString(text.hashCode());
    }
    own.put(name, text);
  }

  Map<String, String> facts() {
    return own;
  }

  boolean isWiredLike(Map<String, String> theirs) {
    return differences(theirs).stream().noneMatch(WIRING::contains);
  }

  /** An entry is missing if it does not matter to the other host's role. */
  private List<String> differences(Map<String, String> theirs) {
    return own.keySet().stream()
        .filter(name -> !name.equals(KEY) && theirs.containsKey(name))
        .filter(name -> !own.get(name).equals(theirs.get(name)))
        .toList();
  }

  List<Finding> settings(Map<String, String> theirs) {
    List<Finding> findings = new ArrayList<>();
    for (String name : differences(theirs)) {
      String text = name + " is " + theirs.get(name) + " there, but " + own.get(name) + " here.";
      Finding.Level level = advisory.contains(name) ? Finding.Level.WARN : Finding.Level.FAIL;
      findings.add(new Finding(level, "agreement", text + " Use the same value."));
    }
    return findings.isEmpty()
        ? List.of(Finding.ok("agreement", "The shared settings agree."))
        : findings;
  }

  Finding key(Map<String, String> theirs, boolean isClient) {
    String id = theirs.getOrDefault(KEY, NONE);
    if (accepted.isEmpty() && id.equals(NONE)) {
      return Finding.warn(
          KEY, "No key protects this traffic. On an untrusted network, set hotpair.key.file.");
    }
    if (!accepted.isEmpty() && !accepted.get(0).owner().isEmpty()) {
      return Finding.skip(KEY, "The other host checks this client's own key.");
    }
    if (accepted.stream()
        .anyMatch(key -> key.toString().equals(id) && (isClient || key.owner().isEmpty()))) {
      return Finding.ok(KEY, "The key with id " + id + " is accepted here.");
    }
    String text = "The key id is " + id + " there, but " + own.get(KEY) + " here.";
    String remedy = isClient ? ", or add the client to hotpair.client.keys." : ".";
    return Finding.fail(KEY, text + " Use the same hotpair.key.file" + remedy);
  }

  private static String describe(Site site) {
    return IntStream.range(0, ProcessIds.LIMIT)
        .filter(site::has)
        .mapToObj(ProcessIds::word)
        .collect(Collectors.joining(" ", site.name() + " = ", ""));
  }
}
