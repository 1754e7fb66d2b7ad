package io.hotpair.engine.internal.watchdog;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.kernel.model.Ballot;
import io.hotpair.engine.kernel.model.ClusterMetadata;
import io.hotpair.engine.kernel.model.LastLoss;
import io.hotpair.engine.kernel.model.LastSeen;
import io.hotpair.engine.kernel.model.Position;
import io.hotpair.engine.kernel.model.ProcessIds;
import io.hotpair.engine.kernel.model.Site;
import io.hotpair.engine.kernel.model.Sites;
import io.hotpair.engine.kernel.watchdog.registration.Roster;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import io.hotpair.engine.service.HistoryLoss.Cause;
import io.hotpair.journal.disk.DurableFiles;
import io.hotpair.transport.channel.Topology;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.stream.IntStream;

/**
 * Creates the register of a restored cluster (B2). The register's view lists every node of one site
 * as a member, with an incarnation that never ran. The first start is therefore an ordinary cold
 * start (P9): the watchdog waits for all nodes, and promotes the node with the longest journal.
 */
public final class RestoredRegister {
  private static final String REGISTER = "register";
  private static final String SEEN = REGISTER + ".seen";

  /**
   * The files that an interrupted call of {@link #create} may leave behind. A watchdog cannot start
   * from these files.
   */
  public static final Set<String> LEFTOVERS = Set.of(SEEN, REGISTER + ".new");

  /**
   * The position that is recorded as committed for every node. If no node's journal has even this
   * first record, no node was restored, and the watchdog refuses the cold start (I2).
   */
  private static final LastSeen FIRST_RECORD =
      new LastSeen("", Position.START, new Position(1, 1), 0, 0);

  private RestoredRegister() {}

  /**
   * Writes the register into the watchdog's directory. The directory must already be on the host
   * and at the path where the watchdog will run.
   *
   * @param siteName the site in which the cluster starts. If it is empty, the cluster starts with
   *     the lowest node id and the first watchdog.
   */
  public static void create(
      WatchdogSettings settings, long clusterId, long registerId, String siteName)
      throws IOException {
    Path directory = settings.directory().toAbsolutePath();
    Topology topology = settings.host().topology();
    SortedSet<Integer> nodeIds = topology.nodeIds();
    DurableFiles.createDirectories(directory);
    try (LastSeenFile seen = LastSeenFile.open(directory.resolve(SEEN), clusterId, nodeIds)) {
      seen.flushInBackground();
      nodeIds.forEach(nodeId -> seen.set(nodeId, FIRST_RECORD));
      seen.flush();
    }
    Sites sites = settings.roster().sites();
    boolean isNamed = sites.exist() && !siteName.isEmpty();
    Site site = isNamed ? sites.named(siteName) : sites.of(nodeIds.first());
    // Only one watchdog may start as the active one. A standby gets an empty register.
    RegisterFile.make(
        directory.resolve(REGISTER),
        RegisterLayout.header(settings.all().get(Setting.CLUSTER), nodeIds, clusterId),
        settings.roster().number() == (isNamed ? firstWatchdogOf(site, settings.roster()) : 0)
            ? firstSlot(registerId, nodeIds, site)
            : RegisterSlot.ofNew(0),
        FileRegister.finder(topology.host(Topology.WATCHDOG_ID), settings.isVolumeSingle()));
  }

  private static int firstWatchdogOf(Site site, Roster roster) {
    return IntStream.range(0, roster.watchdogs())
        .filter(number -> site.has(ProcessIds.watchdog(number)))
        .findFirst()
        .orElse(0);
  }

  private static RegisterSlot firstSlot(long registerId, SortedSet<Integer> nodeIds, Site active) {
    long first = Ballot.base(registerId) + 1;
    List<Member> members =
        nodeIds.stream()
            .filter(nodeId -> active == null || active.has(nodeId))
            .map(nodeId -> new Member(nodeId, first))
            .toList();
    return new RegisterSlot(
        0,
        new View(first, first, members.get(0).nodeId(), members),
        List.of(),
        SlotMetadata.ofNew(
            registerId,
            ClusterMetadata.NEW.with(first, null).with(LastLoss.NONE.declared(Cause.RESTORE))));
  }
}
