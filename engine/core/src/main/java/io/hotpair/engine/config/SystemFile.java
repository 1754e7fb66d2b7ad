package io.hotpair.engine.config;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses and validates the file behind {@link SystemSettings}. */
final class SystemFile {
  private static final int MOST_HOSTS = 32;
  private static final int FEWEST_REPLICAS = 2;

  private static final String RETURN_AFTER = "system.return.after.s";
  private static final String COMPONENT = "component.";
  private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9-]{0,30}");
  private static final Pattern LINK =
      Pattern.compile("([a-z0-9-]+)\\.([a-z][a-z0-9.-]*)\\s*->\\s*([a-z0-9-]+)");
  private static final Pattern COUNT = Pattern.compile("[0-9]{1,4}");

  /** The settings that apply to a whole process, and so cannot differ between its components. */
  private static final Set<Setting> PROCESS_WIDE =
      EnumSet.of(
          Setting.THREADS,
          Setting.IDLE,
          Setting.WATCHDOG_IDLE,
          Setting.WATCHDOG_HOST,
          Setting.WATCHDOGS,
          Setting.WATCHDOG_ID,
          Setting.DRIVER,
          Setting.AERON_DIR,
          Setting.KEY_FILE,
          Setting.CLIENT_KEYS,
          Setting.PORT_BASE,
          Setting.DIR);

  private final String origin;

  /** The settings that all components share. */
  final Settings common;

  final String name;

  /** The delay before a primary returns to its preferred host, or 0 to disable the return. */
  final long returnAfterSeconds;

  // Host addresses and components by name, in file order.
  final Map<String, String> hosts;
  final Map<String, Component> components = new LinkedHashMap<>();
  final List<SystemSettings.Link> links = new ArrayList<>();

  /**
   * One replicated service of the system.
   *
   * @param hosts the hosts that run a replica of the service.
   * @param isPreferring whether {@code hosts} is the order of preference for the primary.
   * @param own the settings that apply only to this component.
   */
  record Component(
      String name, List<String> hosts, boolean isPreferring, Map<Setting, String> own) {}

  SystemFile(String origin, PropertiesText lines) {
    this.origin = origin;
    Map<Setting, String> shared = new TreeMap<>();
    Map<String, Map<Setting, String>> own = new TreeMap<>();
    Map<String, String> plan = new TreeMap<>();
    lines.values().forEach((key, text) -> sort(key, text, shared, own, plan));
    common = Settings.of(shared, origin, lines.repeated());
    name = plan.getOrDefault("system.name", "system");
    require(NAME.matcher(name).matches(), "system.name", name, "may contain only a-z, 0-9 and -");
    hosts = hostsOf(plan.getOrDefault("system.hosts", ""));
    List<String> names = list(plan.getOrDefault("system.components", ""));
    require(
        !names.isEmpty(), "system.components", "", "must list the components, such as risk, book");
    for (String each : names) {
      require(
          NAME.matcher(each).matches(),
          "system.components",
          each,
          "may contain only a-z, 0-9 and -");
      require(!components.containsKey(each), "system.components", each, "is listed twice");
      String replicas = plan.getOrDefault(COMPONENT + each + ".replicas", "2");
      Map<Setting, String> settings = own.getOrDefault(each, new TreeMap<>());
      String service = plan.get(COMPONENT + each + ".service");
      settings.put(Setting.SERVICE, service == null ? each : service);
      components.put(each, component(each, replicas, settings));
    }
    returnAfterSeconds = seconds(plan.getOrDefault(RETURN_AFTER, "10"));
    plan.keySet().forEach(this::requireComponent);
    own.keySet().forEach(each -> requireComponent(COMPONENT + each + ".hotpair"));
    list(plan.getOrDefault("system.link", "")).forEach(each -> links.add(link(each)));
  }

  private void sort(
      String key,
      String text,
      Map<Setting, String> shared,
      Map<String, Map<Setting, String>> own,
      Map<String, String> plan) {
    int hotpair = key.indexOf(".hotpair.");
    if (key.startsWith("hotpair.")) {
      shared.put(setting(key), WrittenValue.read(setting(key), text, origin));
    } else if (key.startsWith(COMPONENT) && hotpair > COMPONENT.length()) {
      Setting setting = setting(key.substring(hotpair + 1));
      require(
          !PROCESS_WIDE.contains(setting),
          key,
          "",
          "must be the same for all components of a host");
      own.computeIfAbsent(key.substring(COMPONENT.length(), hotpair), any -> new TreeMap<>())
          .put(setting, WrittenValue.read(setting, text, origin));
    } else {
      plan.put(key, WrittenValue.unquote(WrittenValue.strip(text)));
    }
  }

  private Setting setting(String key) {
    Setting setting = Settings.named(key, origin + ": ");
    boolean isDerived =
        setting == Setting.CLUSTER || setting == Setting.NODES || setting == Setting.NODE_ID;
    require(!isDerived, key, "", "is derived from system.name, system.hosts and component.NAME.*");
    require(
        setting != Setting.OBSERVERS,
        key,
        "",
        "is only for a cluster that is not part of a system");
    return setting;
  }

  private long seconds(String text) {
    boolean isNumber = text.strip().matches("[0-9]{1,6}");
    require(isNumber, RETURN_AFTER, text, "must be a number of seconds, or 0 for never");
    return Long.parseLong(text.strip());
  }

  private void requireComponent(String key) {
    if (List.of("system.name", "system.hosts", "system.components", "system.link", RETURN_AFTER)
        .contains(key)) {
      return;
    }
    Matcher matcher =
        Pattern.compile("component\\.([^.]+)\\.(service|replicas|hotpair)").matcher(key);
    if (!matcher.matches()) {
      throw new SettingsException(
          origin
              + ": unknown key '"
              + key
              + "'. A system file has system.name, .hosts, .components, .link, .return.after.s,"
              + " component.NAME.service, .replicas, and settings (hotpair.*)");
    }
    require(
        components.containsKey(matcher.group(1)),
        key,
        "",
        "'" + matcher.group(1) + "' is not in system.components " + components.keySet());
  }

  private Map<String, String> hostsOf(String text) {
    Map<String, String> found = new LinkedHashMap<>();
    for (String part : list(text)) {
      String[] pair = part.split("=", 2);
      boolean isPair = pair.length == 2 && !pair[1].isBlank();
      require(isPair, "system.hosts", part, "must be like a=10.0.0.1, b=10.0.0.2");
      String host = pair[0].strip();
      require(
          NAME.matcher(host).matches(), "system.hosts", host, "may contain only a-z, 0-9 and -");
      boolean isFree = !host.equals(SystemSettings.WATCHDOG);
      require(isFree, "system.hosts", host, "is reserved for another directory");
      String former = found.put(host, pair[1].strip());
      require(former == null, "system.hosts", host, "is listed twice");
    }
    boolean isUsable = found.size() >= FEWEST_REPLICAS && found.size() <= MOST_HOSTS;
    require(isUsable, "system.hosts", text, "must be 2 to 32 hosts, like a=10.0.0.1, b=10.0.0.2");
    return found;
  }

  private Component component(String each, String text, Map<Setting, String> own) {
    String key = COMPONENT + each + ".replicas";
    List<String> all = new ArrayList<>(hosts.keySet());
    if (COUNT.matcher(text.strip()).matches()) {
      int count = Integer.parseInt(text.strip());
      boolean isPossible = count >= FEWEST_REPLICAS && count <= all.size();
      require(isPossible, key, text, "must be from 2 to the number of hosts, " + all.size());
      List<String> spread = new ArrayList<>();
      for (int i = 0; i < count; i++) {
        spread.add(all.get((components.size() + i) % all.size()));
      }
      return new Component(each, spread, false, own);
    }
    List<String> named = list(text);
    for (String host : named) {
      require(hosts.containsKey(host), key, host, "is not in system.hosts " + all);
    }
    boolean isOnce = new HashSet<>(named).size() == named.size();
    require(
        isOnce && named.size() >= FEWEST_REPLICAS,
        key,
        text,
        "must be two or more different hosts");
    return new Component(each, named, true, own);
  }

  private SystemSettings.Link link(String text) {
    Matcher matcher = LINK.matcher(text);
    require(matcher.matches(), "system.link", text, "must be like matching.trades -> clearing");
    SystemSettings.Link link =
        new SystemSettings.Link(matcher.group(1), matcher.group(2), matcher.group(3));
    for (String end : List.of(link.from(), link.to())) {
      boolean isKnown = components.containsKey(end);
      require(isKnown, "system.link", end, "is not in system.components " + components.keySet());
    }
    require(!links.contains(link), "system.link", text, "is listed twice");
    return link;
  }

  /** Throws an exception that names the file and the key, unless {@code isRight} is true. */
  void require(boolean isRight, String key, String value, String rule) {
    if (!isRight) {
      String what = value.isBlank() ? key : key + ": '" + value.strip() + "'";
      throw new SettingsException(origin + ": " + what + " " + rule);
    }
  }

  private static List<String> list(String text) {
    return Arrays.stream(text.split(",", -1))
        .map(WrittenValue::strip)
        .filter(part -> !part.isEmpty())
        .toList();
  }
}
