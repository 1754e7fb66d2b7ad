package io.hotpair.engine.internal.watchdog;

import io.hotpair.engine.internal.protocol.placement.PrimaryScheduler;
import java.io.IOException;
import java.io.Reader;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Keeps hosts free of primaries for an operator, also while the watchdog is started anew: which
 * ones stands in a file of its directory.
 */
public final class Drains {
  private static final long LOOK_NS = TimeUnit.MILLISECONDS.toNanos(5);
  private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(5);
  private static final char SEPARATOR = '/';
  private static final String FILE = "drained.properties";

  private final Path file;
  private final SharedWatch watch;
  private Map<String, Map<String, Long>> kept = Map.of();

  public Drains(Path directory, SharedWatch watch) {
    file = directory.resolve(FILE);
    this.watch = watch;
  }

  /**
   * The hosts that the watchdog with a directory keeps free; it may be another process.
   *
   * @throws IOException if they cannot be read.
   */
  public static List<String> of(Path directory) throws IOException {
    return List.copyOf(read(directory.resolve(FILE)).keySet());
  }

  /**
   * Goes on with what was drained when the watchdog ended.
   *
   * @throws IOException if that cannot be read.
   */
  public void load() throws IOException {
    Map<String, Map<String, Long>> drained = read(file);
    kept = drained;
    watch.schedule(
        scheduler -> {
          scheduler.restore(drained);
          return null;
        });
  }

  private static Map<String, Map<String, Long>> read(Path file) throws IOException {
    Properties properties = new Properties();
    if (Files.exists(file)) {
      try (Reader reader = Files.newBufferedReader(file)) {
        properties.load(reader);
      }
    }
    Map<String, Map<String, Long>> drained = new TreeMap<>();
    for (String key : properties.stringPropertyNames()) {
      int end = key.indexOf(SEPARATOR);
      drained
          .computeIfAbsent(key.substring(0, end), any -> new TreeMap<>())
          .put(key.substring(end + 1), Long.valueOf(properties.getProperty(key)));
    }
    return drained;
  }

  /**
   * Writes down what is drained now, if that is another than before.
   *
   * @throws IOException if it cannot be written.
   */
  public void keep() throws IOException {
    Map<String, Map<String, Long>> drained = watch.schedule(PrimaryScheduler::drained);
    if (drained.equals(kept)) {
      return;
    }
    Properties properties = new Properties();
    drained.forEach(
        (host, incarnations) ->
            incarnations.forEach(
                (component, incarnation) ->
                    properties.setProperty(host + SEPARATOR + component, incarnation.toString())));
    Path whole = file.resolveSibling(file.getFileName() + ".tmp");
    try (Writer writer = Files.newBufferedWriter(whole)) {
      properties.store(writer, null);
    }
    Files.move(whole, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    kept = drained;
  }

  /**
   * Frees a host of primaries, and waits for that. Returns what came of it, which begins with
   * "drained" if all is well.
   */
  public String drain(String host) {
    try {
      watch.schedule(
          scheduler -> {
            scheduler.drain(host);
            return null;
          });
    } catch (IllegalArgumentException e) {
      return "not drained: " + e.getMessage();
    }
    long deadlineNs = System.nanoTime() + PATIENCE_NS;
    List<String> left = watch.schedule(scheduler -> scheduler.primariesOn(host));
    while (!left.isEmpty() && System.nanoTime() - deadlineNs < 0) {
      LockSupport.parkNanos(LOOK_NS);
      left = watch.schedule(scheduler -> scheduler.primariesOn(host));
    }
    if (left.isEmpty()) {
      return "drained: no primary is on host " + host + ", until its node is started anew";
    }
    end(host);
    return "not drained: nobody else can carry "
        + String.join(", ", left)
        + " now; each needs another replica that is hot, on a host that is not drained (hotpair"
        + " status)";
  }

  /** Lets a host carry primaries again. */
  public String end(String host) {
    return watch.schedule(
        scheduler -> {
          scheduler.endDrain(host);
          return "host " + host + " may carry primaries";
        });
  }
}
