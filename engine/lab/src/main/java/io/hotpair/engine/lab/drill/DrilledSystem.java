package io.hotpair.engine.lab.drill;

import io.hotpair.engine.config.SystemSettings;
import io.hotpair.engine.lab.harness.ChildProcess;
import io.hotpair.engine.lab.harness.PairSite;
import io.hotpair.engine.lab.harness.ProcessFleet;
import io.hotpair.engine.lab.harness.RunDirectory;
import io.hotpair.engine.lab.harness.Site;
import io.hotpair.engine.operator.inspect.StreamNames;
import io.hotpair.engine.process.loading.ServiceKind;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.agrona.IoUtil;

/**
 * Manages the processes of a drill and tracks the components that they run. A single cluster is
 * treated as a system with one component. All processes are killed when this object is closed or
 * the JVM exits. Not thread-safe.
 */
public final class DrilledSystem implements AutoCloseable {
  private final Screen screen;
  private final Site site;
  private final ProcessFleet fleet;
  private final List<DrilledComponent> components;
  private final CatchUpCheck catchUp;
  private final Thread cleaner = new Thread(this::clear, "drill-cleaner");
  private boolean isKept = true;

  public DrilledSystem(Site site, Screen screen) {
    this.site = site;

    this.screen = screen;
    fleet = site.newFleet();
    components = site.components().stream().map(it -> new DrilledComponent(it, screen)).toList();
    catchUp = new CatchUpCheck(this);
    Runtime.getRuntime().addShutdownHook(cleaner);
  }

  public Site site() {
    return site;
  }

  public ProcessFleet fleet() {
    return fleet;
  }

  List<DrilledComponent> components() {
    return components;
  }

  DrilledComponent component(String name) {
    return components.stream()
        .filter(each -> each.site().component().equals(name))
        .findFirst()
        .orElseThrow();
  }

  /** Returns the component to which clients connect. */
  public DrilledComponent entry() {
    return components.get(0);
  }

  public CatchUpCheck catchUp() {
    return catchUp;
  }

  /**
   * Returns the id of the output stream that feeds a link. The source component's n-th public
   * stream has the id -n.
   */
  long streamOf(SystemSettings.Link link) {
    ServiceKind source = ServiceKind.of(component(link.from()).site().settings());
    return -1L - StreamNames.of(source.newService()).indexOf(link.stream());
  }

  public void start() {
    site.processes().forEach(fleet::start);
  }

  /** Describes the processes of a cluster or system that is fully redundant. */
  String describe() {
    PairSite pair = entry().site();
    int watchdogs = site.watchdogs().size();
    int others = site.processes().size() - watchdogs;
    return (watchdogs == 1 ? "a watchdog" : watchdogs + " watchdogs")
        + " and "
        + others
        + (pair.component().isEmpty() ? " nodes" : " hosts")
        + "; "
        + pair.prefix()
        + pair.letterOf(entry().observer().primary())
        + " is primary";
  }

  public void poll() {
    components.forEach(DrilledComponent::poll);
  }

  /**
   * Simulates the loss of a watchdog's disk. Only the event log is kept, because the verdict needs
   * it.
   */
  void loseRegisters(String watchdog) throws IOException {
    for (DrilledComponent component : components) {
      Path directory = component.site().directoryOf(watchdog);
      Path log = component.site().eventsOf(watchdog);
      try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
        for (Path file : files) {
          if (!file.equals(log)) {
            IoUtil.delete(file.toFile(), true);
          }
        }
      }
    }
  }

  /** Returns whether all processes are running and every component is fully redundant. */
  boolean isFullyRedundant() {
    return fleet.all().stream().allMatch(ChildProcess::isAlive)
        && components.stream().allMatch(DrilledComponent::isFullyRedundant);
  }

  /** Returns whether every node has ended its own warm-up, successfully or not. */
  boolean isWarm() {
    return components.stream().allMatch(DrilledComponent::isWarm);
  }

  /**
   * Stops all processes and reads their final events. The watchdogs are stopped first, so that the
   * shutdown does not trigger a failover. The other processes are then stopped together.
   */
  public void end() throws InterruptedException {
    fleet.end(site.watchdogs().toArray(String[]::new));
    fleet.end(site.processes().toArray(String[]::new));
    poll();
  }

  /** Marks the drill's directory for deletion on close. */
  public void discard() {
    isKept = false;
  }

  private void clear() {
    fleet.destroyAll();
    site.testbed().close();
  }

  @Override
  public void close() {
    clear();
    Runtime.getRuntime().removeShutdownHook(cleaner);
    screen.status("", "");
    if (isKept) {
      screen.line("logs, journals and settings are in " + site.directory());
    } else {
      RunDirectory.delete(site.directory());
    }
  }
}
