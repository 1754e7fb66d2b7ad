package io.hotpair.engine.lab.harness;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.config.SystemSettings;
import io.hotpair.engine.internal.host.WatchdogHosts;
import io.hotpair.engine.internal.warmup.SenderKeys;
import io.hotpair.engine.process.FreePorts;
import io.hotpair.engine.service.Sender;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A local deployment of a cluster or a system, for a test or a benchmark. The deployment has a
 * directory for settings, journals and logs, and a command line for each process.
 */
public final class Site {
  /** The name of the first watchdog's process. */
  public static final String WATCHDOG = "watchdog";

  private final Path directory;
  private final Testbed testbed;
  private final Map<String, List<String>> arguments = new LinkedHashMap<>();
  private final List<PairSite> components = new ArrayList<>();
  private final List<SystemSettings.Link> links = new ArrayList<>();
  private Settings clientSettings;

  private Site(Path directory, Testbed testbed) {
    this.directory = directory;
    this.testbed = testbed;
  }

  /**
   * Prepares a local deployment of a standalone cluster. Free ports are chosen unless the settings
   * specify a port base.
   */
  public static Site ofPair(Optional<Path> chosen, Settings settings, Testbed testbed)
      throws IOException {
    return ofPair(chosen, settings, testbed, List.of());
  }

  /** Prepares a standalone cluster that knows the senders' client keys. */
  public static Site ofPair(
      Optional<Path> chosen, Settings given, Testbed testbed, List<Sender> senders)
      throws IOException {
    return ofPairIn(RunDirectory.create(chosen), given, testbed, senders);
  }

  /** Prepares a standalone cluster in an existing directory, and keeps the data that is there. */
  public static Site ofPairIn(Path directory, Settings given, Testbed testbed, List<Sender> senders)
      throws IOException {
    Site site = new Site(directory, testbed);
    Settings settings = site.withKeys(given, senders);
    Settings own =
        settings.isGiven(Setting.PORT_BASE)
            ? settings
            : settings.with(Setting.PORT_BASE, FreePorts.findBase());
    PairSite pair = PairSite.alone(own, site.directory);
    for (String name : pair.names()) {
      int nodeId = PairObserver.nodeOf(name);
      Settings its = own.with(Setting.DIR, pair.directoryOf(name));
      its =
          nodeId < 0
              ? its.with(Setting.WATCHDOG_ID, watchdogsOf(own).indexOf(name))
              : its.with(Setting.NODE_ID, nodeId);
      String file = site.store(name, testbed.adapt(name, its));
      site.arguments.put(name, List.of(nodeId < 0 ? WATCHDOG : "node", "--config", file));
    }
    site.components.add(pair);
    return site.servingClients(testbed.adapt(Testbed.CLIENT, own));
  }

  /**
   * Prepares a local deployment of a system. Each of the system's hosts is one process on this
   * machine.
   */
  public static Site ofSystem(
      SystemLayout layout, Optional<Path> chosen, Settings settings, Testbed testbed)
      throws IOException {
    return ofSystem(layout, chosen, settings, testbed, List.of());
  }

  /** Prepares a system that knows the senders' client keys. */
  public static Site ofSystem(
      SystemLayout layout,
      Optional<Path> chosen,
      Settings given,
      Testbed testbed,
      List<Sender> senders)
      throws IOException {
    Site site = new Site(RunDirectory.create(chosen), testbed);
    Settings settings = site.withKeys(given, senders);
    Settings common =
        settings
            .with(Setting.NODES, Setting.NODES.defaultValue())
            .with(Setting.WATCHDOGS, testbed.watchdogs(settings))
            .with(Setting.DIR, site.directory);
    if (!layout.isPortGiven()) {
      common = common.with(Setting.PORT_BASE, FreePorts.findBase(layout.componentCount()));
    }
    layout
        .plan()
        .setProperty(
            "system.hosts",
            layout.hosts().stream()
                .map(name -> name + "=" + testbed.address(name))
                .collect(Collectors.joining(", ")));
    String file = site.store("system", common);
    try (Writer writer = Files.newBufferedWriter(Path.of(file), StandardOpenOption.APPEND)) {
      layout.plan().store(writer, null);
    }
    SystemSettings system = SystemSettings.load(Path.of(file));
    for (String name : watchdogsOf(common)) {
      int id = watchdogsOf(common).indexOf(name);
      site.arguments.put(
          name,
          List.of(
              WATCHDOG,
              "--system",
              file,
              set(Setting.INTERFACE, testbed.address(name)),
              set(Setting.WATCHDOG_ID, id),
              set(Setting.DIR, directoryOf(name, common))));
    }
    for (String name : layout.hosts()) {
      String where = set(Setting.INTERFACE, testbed.address(name));
      site.arguments.put(name, List.of("node", "--system", file, where, "--host", name));
    }
    for (String component : system.components()) {
      site.components.add(PairSite.of(system, component));
      site.links.addAll(system.linksTo(component));
    }
    Settings entry = site.components.get(0).settings();
    return site.servingClients(entry.with(Setting.INTERFACE, testbed.address(Testbed.CLIENT)));
  }

  /**
   * If any sender has a client key, replaces all keys with new ones in the deployment's directory.
   */
  private Settings withKeys(Settings settings, List<Sender> senders) throws IOException {
    if (senders.stream().allMatch(sender -> sender.clientKey().isEmpty())) {
      return settings;
    }
    Settings keyed = SenderKeys.enable(settings, directory);
    for (Sender sender : senders) {
      SenderKeys.create(keyed, sender);
    }
    return keyed;
  }

  private static String set(Setting setting, Object value) {
    return "--set=" + setting.key() + "=" + value;
  }

  private Site servingClients(Settings settings) throws IOException {
    clientSettings = settings;
    store(Testbed.CLIENT, settings);
    return this;
  }

  /** Returns the settings file of the client, or of a process of a standalone cluster. */
  public Path configOf(String name) {
    return directory.resolve(name + ".properties");
  }

  /** Reads the settings in {@link #configOf}. */
  public Settings settingsOf(String name) {
    return Settings.load(configOf(name));
  }

  private String store(String name, Settings settings) throws IOException {
    Path file = configOf(name);
    settings.store(file);
    return file.toString();
  }

  /** Returns a node's name. In a standalone cluster, this is also the name of its process. */
  public static String nameOf(int nodeId) {
    return "node-" + nodeId;
  }

  /** Returns the names of the watchdog processes, in takeover order. */
  public static List<String> watchdogsOf(Settings settings) {
    return IntStream.range(0, WatchdogHosts.of(settings).size())
        .mapToObj(id -> id == 0 ? WATCHDOG : WATCHDOG + "-" + id)
        .toList();
  }

  /**
   * Returns the base directory of a system's watchdog. The watchdog creates a subdirectory there
   * for each component.
   */
  static Path directoryOf(String watchdog, Settings common) {
    Path all = Path.of(common.get(Setting.DIR));
    return watchdog.equals(WATCHDOG) ? all : all.resolve(watchdog);
  }

  /** Returns the names of the watchdog processes. */
  public List<String> watchdogs() {
    return watchdogsOf(clientSettings);
  }

  public Path directory() {
    return directory;
  }

  /** Returns the names of all processes: first the watchdogs, then the processes that run nodes. */
  public List<String> processes() {
    return List.copyOf(arguments.keySet());
  }

  /** Returns the components. Clients connect to the first component. */
  public List<PairSite> components() {
    return components;
  }

  public List<SystemSettings.Link> links() {
    return links;
  }

  /**
   * Returns the component to which clients connect. A standalone cluster has no other component.
   */
  public PairSite pair() {
    return components.get(0);
  }

  /**
   * Returns the settings for a client in this process. The client's thread must call {@link
   * Testbed#enterClient} first.
   */
  public Settings clientSettings() {
    return clientSettings;
  }

  public Testbed testbed() {
    return testbed;
  }

  /**
   * Creates a fleet for this deployment's processes, without starting them. Their output goes to
   * the deployment's directory.
   */
  public ProcessFleet newFleet() {
    return new ProcessFleet(directory, this::command);
  }

  /**
   * Returns a process's command line. The command line creates the register only for the first
   * start of the first watchdog.
   */
  public List<String> command(String name, boolean isFirst) {
    List<String> all = new ArrayList<>(arguments.get(name));
    all.add("--end-with-stdin");
    if (isFirst && name.equals(WATCHDOG)) {
      all.add("--create");
    }
    return testbed.command(name, all);
  }

  /** Returns the command line for a client process. */
  public List<String> clientCommand(String subcommand, String... options) {
    String file = configOf(Testbed.CLIENT).toString();
    List<String> all = new ArrayList<>(List.of(subcommand, "--config", file));
    all.addAll(List.of(options));
    return testbed.command(Testbed.CLIENT, all);
  }
}
