package io.hotpair.engine.internal.watchdog;

import io.hotpair.engine.events.EventLog;
import io.hotpair.engine.internal.operator.OperatorRequests;
import io.hotpair.engine.kernel.watchdog.placement.PrimaryScheduler;
import io.hotpair.journal.disk.DurableFiles;
import java.io.IOException;
import java.io.Reader;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.concurrent.Agent;

/**
 * Serves {@code hotpair drain} in any program that hosts a system's watchdogs. The drained hosts
 * are stored in a file in the watchdog's directory, so they stay drained across watchdog restarts.
 */
public final class Drains implements Agent {
  private static final long POLL_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(5);
  private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(5);
  private static final char SEPARATOR = '/';
  private static final String FILE = "drained.properties";

  private final Path file;
  private final WatchdogGroup watch;
  private final OperatorRequests requests;
  private final EventLog log;
  private Map<String, Map<String, Long>> kept;

  /** Restores the drains that were in effect when the watchdog last stopped. */
  Drains(Path directory, WatchdogGroup watch, EventLog log) throws IOException {
    file = directory.resolve(FILE);
    this.watch = watch;
    this.log = log;
    requests = OperatorRequests.ofDrains(directory);
    requests.withdraw();
    kept = read(file);
    watch.tell(scheduler -> scheduler.restore(kept));
  }

  /**
   * Returns the drained hosts recorded in a watchdog's directory. The watchdog may be another
   * process.
   */
  public static List<String> of(Path directory) throws IOException {
    return List.copyOf(read(directory.resolve(FILE)).keySet());
  }

  private static Map<String, Map<String, Long>> read(Path file) throws IOException {
    try {
      return parse(file);
    } catch (CharacterCodingException | IllegalArgumentException e) {
      throw new IOException(
          file
              + " is corrupt, so the drained hosts are unknown. Delete the file, start the watchdog,"
              + " and run 'hotpair drain' again for each host that must stay drained.",
          e);
    }
  }

  private static Map<String, Map<String, Long>> parse(Path file) throws IOException {
    Properties properties = new Properties();
    if (Files.exists(file)) {
      try (Reader reader = Files.newBufferedReader(file)) {
        properties.load(reader);
      }
    }
    Map<String, Map<String, Long>> drained = new TreeMap<>();
    for (String key : properties.stringPropertyNames()) {
      int end = key.indexOf(SEPARATOR);
      if (end < 0) {
        throw new IllegalArgumentException("a key is not of the form host/component");
      }
      drained
          .computeIfAbsent(key.substring(0, end), any -> new TreeMap<>())
          .put(key.substring(end + 1), Long.valueOf(properties.getProperty(key)));
    }
    return drained;
  }

  @Override
  public int doWork() {
    requests.serve(this::carryOut, log);
    try {
      keep();
    } catch (IOException e) {
      log.event("drainsNotKept", "why", e.toString());
    }
    return 0;
  }

  private String carryOut(String text) {
    boolean isEnd = text.startsWith(OperatorRequests.END);
    String host = isEnd ? text.substring(OperatorRequests.END.length()) : text;
    String outcome = isEnd ? end(host) : drain(host);
    log.event("drain", "request", text, "outcome", outcome);
    return outcome;
  }

  /** Saves the drained hosts if they have changed. */
  private void keep() throws IOException {
    Map<String, Map<String, Long>> drained = watch.ask(PrimaryScheduler::drained);
    if (drained.equals(kept)) {
      return;
    }
    Properties properties = new Properties();
    drained.forEach((host, incarnations) ->
        incarnations.forEach((component, incarnation) ->
            properties.setProperty(host + SEPARATOR + component, incarnation.toString())));
    Path draft = file.resolveSibling(file.getFileName() + ".tmp");
    // Without the fsync, a power failure can leave a file of zeros, which stops the next start.
    try (FileChannel channel = DurableFiles.create(draft)) {
      properties.store(Channels.newWriter(channel, StandardCharsets.UTF_8), null);
      channel.force(true);
    }
    DurableFiles.rename(draft, file);
    kept = drained;
  }

  /**
   * Moves all primaries off a host and waits for the switchovers. Returns the outcome, which starts
   * with "drained" on success.
   */
  private String drain(String host) {
    try {
      watch.tell(scheduler -> scheduler.drain(host));
    } catch (IllegalArgumentException e) {
      return "not drained: " + e.getMessage();
    }
    long deadlineNs = System.nanoTime() + TIMEOUT_NS;
    List<String> left = watch.ask(scheduler -> scheduler.primariesOn(host));
    while (!left.isEmpty() && System.nanoTime() - deadlineNs < 0) {
      LockSupport.parkNanos(POLL_INTERVAL_NS);
      left = watch.ask(scheduler -> scheduler.primariesOn(host));
    }
    if (left.isEmpty()) {
      return "drained: no primary is on host " + host + " until its node is restarted";
    }
    end(host);
    return "not drained: no other host can take over "
        + String.join(", ", left)
        + " now. Each component needs a hot standby on a host that is not drained. See 'hotpair"
        + " status'";
  }

  private String end(String host) {
    watch.tell(scheduler -> scheduler.endDrain(host));
    return "host " + host + " may run primaries again";
  }

  @Override
  public String roleName() {
    return "hotpair-drains";
  }
}
