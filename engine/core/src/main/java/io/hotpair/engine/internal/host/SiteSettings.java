package io.hotpair.engine.internal.host;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.kernel.model.ProcessIds;
import io.hotpair.engine.kernel.model.Site;
import io.hotpair.engine.kernel.model.Sites;
import io.hotpair.transport.channel.Topology;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Reads {@code hotpair.sites}. */
public final class SiteSettings {
  private static final Pattern SITE = Pattern.compile("\\s*([A-Za-z][\\w-]{0,30})\\s*=([^=]*)");

  private SiteSettings() {}

  /**
   * Throws a {@link io.hotpair.engine.config.SettingsException} unless each node and watchdog is in
   * one of two sites, or there are none.
   */
  public static Sites of(Settings settings) {
    String text = settings.get(Setting.SITES);
    if (text.isBlank()) {
      return Sites.NONE;
    }
    if (settings.getEnum(Setting.CHANNEL, Topology.Mode.class) != Topology.Mode.UNICAST) {
      throw settings.refuse(
          Setting.SITES, "needs hotpair.channel = unicast, because multicast rarely crosses sites");
    }
    Map<String, Integer> unplaced = new LinkedHashMap<>();
    TopologySettings.nodesOf(settings)
        .keySet()
        .forEach(id -> unplaced.put(ProcessIds.word(id), id));
    IntStream.range(0, WatchdogHosts.of(settings).size())
        .map(ProcessIds::watchdog)
        .forEach(id -> unplaced.put(ProcessIds.word(id), id));
    List<Site> sites = new ArrayList<>();
    for (String part : text.split(",", -1)) {
      sites.add(site(settings, part, unplaced));
    }
    if (sites.size() != 2 || sites.get(0).name().equals(sites.get(1).name())) {
      throw malformed(settings);
    }
    if (!unplaced.isEmpty()) {
      throw settings.refuse(
          Setting.SITES,
          "must give a site to every node and watchdog; add "
              + String.join(", ", unplaced.keySet()));
    }
    return new Sites(List.copyOf(sites));
  }

  private static Site site(Settings settings, String text, Map<String, Integer> unplaced) {
    Matcher parts = SITE.matcher(text);
    if (!parts.matches()) {
      throw malformed(settings);
    }
    long processes = 0;
    for (String word : parts.group(2).strip().split("\\s+", -1)) {
      Integer id = unplaced.remove(word);
      if (id == null && !word.isEmpty()) {
        throw settings.refuse(
            Setting.SITES,
            "names '"
                + word
                + "' twice, or it is neither an id in hotpair.nodes nor a watchdog such as watchdog-0");
      }
      processes |= id == null ? 0 : 1L << id;
    }
    Site site = new Site(parts.group(1), processes);
    if (site.nodeCount() == 0) {
      throw settings.refuse(
          Setting.SITES,
          "gives "
              + site.name()
              + " no node of "
              + settings.get(Setting.CLUSTER)
              + "; add one (in a system file, to component.NAME.replicas)");
    }
    return site;
  }

  private static RuntimeException malformed(Settings settings) {
    return settings.refuse(
        Setting.SITES, "must have two sites, like east = 0 1 watchdog-0, west = 2 3 watchdog-1");
  }
}
