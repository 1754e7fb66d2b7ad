package io.hotpair.engine.internal.status;

import io.aeron.CncFileDescriptor;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.events.EventLog;
import io.hotpair.engine.events.NoticeCode;
import io.hotpair.engine.events.Notices;
import io.hotpair.engine.events.QueuedOutput;
import io.hotpair.engine.internal.text.Build;
import io.hotpair.transport.driver.DriverDirectory;
import java.io.File;
import java.io.IOException;
import java.io.Reader;
import java.io.Writer;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Properties;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A small file that lets tools find the running process that uses a given {@code hotpair.dir}. The
 * file lists the locations of the process's counters and event log, and the process's current
 * notices.
 *
 * <p>The file is in shared memory, so a full or stalled disk cannot block writing or reading it.
 * The process deletes the file when it exits. A file left by a killed process is recognized by its
 * pid and start time. A sidecar has other pids, so the lock on the media driver counts too.
 */
public final class ProcessFile implements AutoCloseable {
  private static final String PREFIX = "hotpair.process-";
  private static final String SUFFIX = ".properties";
  private static final String NOTICE = "notice.";
  private static final String DROPPED = "droppedLogLines";
  private static final String OWN_NOTICE = "statusFile";
  private static final String DRIVER_NOTICE = "driverFiles";
  private static final Duration LEFT_BEHIND = Duration.ofDays(1);

  /**
   * The index of the start time in {@code /proc/PID/stat}, counted after the command name, which
   * may contain spaces.
   */
  private static final int START_FIELD = 19;

  private final Path file;
  private final Properties properties;
  private final Notices notices;
  private final File own;
  private final File counters;
  private volatile long droppedLogLines;
  private boolean isClosed;

  private ProcessFile(Path file, Properties properties, Notices notices) {
    this.notices = notices;
    own = file.toFile();
    counters = new File(properties.getProperty("counters"), CncFileDescriptor.CNC_FILE);
    this.file = file;
    this.properties = properties;
  }

  /**
   * Describes a process, or the part of a process that serves one component.
   *
   * @param name the process's name, such as node-0 or watchdog
   * @param service null for a watchdog
   * @param isAlive false if the process was killed or crashed
   * @param directory the value of {@code hotpair.dir}
   * @param counters the directory of the process's media driver
   * @param group the component that the counters belong to, or empty if the process serves only one
   * @param events the event log file
   * @param notices the current notices, by key
   * @param droppedLogLines see {@link QueuedOutput}
   */
  public record Entry(
      String name,
      long pid,
      Build build,
      @Nullable ServiceBuild service,
      boolean isAlive,
      Path directory,
      Path counters,
      String group,
      Path events,
      SortedMap<String, String> notices,
      long droppedLogLines) {}

  /**
   * Writes the file and keeps its notices up to date. A write failure does not stop the process.
   * Close the result when the process exits. See {@link Entry} for {@code counters} and {@code
   * group}.
   */
  public static ProcessFile write(
      Settings settings,
      String name,
      @Nullable ServiceBuild service,
      String counters,
      String group,
      EventLog log) {
    Path directory = Path.of(settings.get(Setting.DIR)).toAbsolutePath().normalize();
    String pid = Long.toString(ProcessHandle.current().pid());
    Properties properties = new Properties();
    properties.setProperty("name", name);
    properties.setProperty("pid", pid);
    properties.setProperty("build", Build.CURRENT.toString());
    if (service != null) {
      service.writeTo(properties);
    }
    properties.setProperty("started", startOf(pid));
    properties.setProperty("directory", directory.toString());
    properties.setProperty("realDirectory", realPath(directory).toString());
    properties.setProperty("group", group);
    properties.setProperty("counters", Path.of(counters).toAbsolutePath().toString());
    properties.setProperty("events", log.file().toString());
    String id = pid + "-" + Integer.toHexString((name + directory).hashCode());
    ProcessFile file =
        new ProcessFile(memory().resolve(PREFIX + id + SUFFIX), properties, log.notices());
    removeLeftBehind(name, directory);
    log.notices().listen((notice, isOver) -> file.publish());
    if (!file.publish()) {
      log.event("notShown", "file", file.path());
    }
    return file;
  }

  /**
   * Returns the directory for process files, which is in shared memory if possible. It does not
   * depend on this process's settings, so that tools can always find it.
   */
  private static Path memory() {
    Path shared = Path.of("/dev/shm");
    return Files.isWritable(shared) ? shared : Path.of(System.getProperty("java.io.tmpdir"));
  }

  private static Path realPath(Path directory) {
    try {
      return directory.toRealPath();
    } catch (IOException e) {
      return directory;
    }
  }

  /** Returns a process's start time in ticks since boot, which is unaffected by clock changes. */
  private static String startOf(String pid) {
    try {
      String stat = Files.readString(Path.of("/proc", pid, "stat"));
      return stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1)[START_FIELD];
    } catch (IOException | IndexOutOfBoundsException e) {
      return "";
    }
  }

  /** Removes the files of a killed process, which will not be started again. */
  public static void removeLeftBy(long pid) {
    Written.all().stream()
        .filter(one -> one.says("pid", Long.toString(pid)) && !one.isAlive())
        .forEach(Written::delete);
  }

  private static void removeLeftBehind(String name, Path directory) {
    Instant old = Instant.now().minus(LEFT_BEHIND);
    for (Written one : Written.all()) {
      boolean isReplaced = one.says("name", name) && one.says("directory", directory.toString());
      if ((isReplaced || one.isOlderThan(old)) && !one.isAlive()) {
        one.delete();
      }
    }
  }

  /**
   * Writes the file again if it is outdated or deleted, and reports a media driver whose files stay
   * deleted. Call this periodically.
   */
  public void check() {
    long dropped = QueuedOutput.droppedStandardLines();
    if (!own.exists() || dropped != droppedLogLines) {
      droppedLogLines = dropped;
      publish();
    }
    if (counters.exists()) {
      notices.clear(DRIVER_NOTICE);
    } else {
      notices.raise(
          NoticeCode.SHARED_MEMORY_DELETED,
          DRIVER_NOTICE,
          "The media driver's file "
              + counters
              + " was deleted, and cannot be restored. New clients and restarted nodes may be unable"
              + " to connect. Restart the driver and this process, on one host at a time.",
          Notices.SETTLING_NS);
    }
  }

  private boolean publish() {
    boolean isWritten = update();
    if (isWritten) {
      notices.clear(OWN_NOTICE);
    } else {
      notices.raise(
          NoticeCode.STATUS_FILE_FAILED,
          OWN_NOTICE,
          "The status file "
              + file
              + " cannot be written. The process keeps serving, but 'hotpair status' may"
              + " miss it or its notices. Make that directory writable, and free space and inodes in it.");
    }
    return isWritten;
  }

  private synchronized boolean update() {
    if (isClosed) {
      return true;
    }
    properties.setProperty(DROPPED, Long.toString(droppedLogLines));
    properties.keySet().removeIf(key -> key.toString().startsWith(NOTICE));
    notices.current().forEach(each -> properties.setProperty(NOTICE + each.key(), each.text()));
    // Write a temporary file and rename it, so that readers never see a partial file.
    Path draft = file.resolveSibling(file.getFileName() + ".new");
    try {
      try (Writer writer = Files.newBufferedWriter(draft)) {
        properties.store(writer, null);
      }
      Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
      return true;
    } catch (IOException e) {
      return false; // The notices also go to standard error and the event log.
    }
  }

  /** Returns all live processes on this host whose files this user can read. */
  public static List<Entry> running() {
    return Written.all().stream().filter(Written::isAlive).map(Written::entry).toList();
  }

  /** Returns the live processes that use the given {@code hotpair.dir}, sorted by name. */
  public static List<Entry> running(Path directory) {
    return of(directory).stream().filter(Entry::isAlive).toList();
  }

  /**
   * Returns the live and killed processes that use the given {@code hotpair.dir}, sorted by name.
   */
  public static List<Entry> of(Path directory) {
    Path absolute = directory.toAbsolutePath().normalize();
    List<Entry> found = of("directory", absolute);
    // The directory may have another path. Resolving links needs the disk, so try that last.
    return found.isEmpty()
        ? DiskQuery.to(() -> realPath(absolute))
            .map(real -> of("realDirectory", real))
            .orElse(found)
        : found;
  }

  private static List<Entry> of(String key, Path directory) {
    return Written.all().stream()
        .filter(one -> one.says(key, directory.toString()))
        .map(Written::entry)
        .sorted(Comparator.comparing(Entry::name).thenComparing(Entry::group))
        .toList();
  }

  public Path path() {
    return file;
  }

  @Override
  public synchronized void close() throws IOException {
    isClosed = true;
    Files.deleteIfExists(file);
  }

  /** An existing process file, written by any process. */
  private record Written(Path file, Properties properties) {
    static List<Written> all() {
      List<Written> all = new ArrayList<>();
      try (DirectoryStream<Path> files =
          Files.newDirectoryStream(memory(), PREFIX + "*" + SUFFIX)) {
        for (Path file : files) {
          Properties properties = new Properties();
          try (Reader reader = Files.newBufferedReader(file)) {
            properties.load(reader);
            all.add(new Written(file, properties));
          } catch (IOException | IllegalArgumentException e) {
            // The process has just exited, or the file belongs to another user or program.
          }
        }
      } catch (IOException | DirectoryIteratorException e) {
        return all; // No process could write there either.
      }
      return all;
    }

    String get(String key) {
      return properties.getProperty(key, "");
    }

    boolean says(String key, String value) {
      return get(key).equals(value);
    }

    boolean isAlive() {
      return (!get("started").isEmpty() && get("started").equals(startOf(get("pid"))))
          || DriverDirectory.isInUseBy(Path.of(get("counters")), get("pid"));
    }

    boolean isOlderThan(Instant time) {
      try {
        return Files.getLastModifiedTime(file).toInstant().isBefore(time);
      } catch (IOException e) {
        return false; // The file has been deleted.
      }
    }

    void delete() {
      try {
        Files.deleteIfExists(file);
      } catch (IOException e) {
        // The file belongs to another user.
      }
    }

    Entry entry() {
      SortedMap<String, String> notices = new TreeMap<>();
      for (String name : properties.stringPropertyNames()) {
        if (name.startsWith(NOTICE)) {
          notices.put(name.substring(NOTICE.length()), get(name));
        }
      }
      return new Entry(
          get("name"),
          Long.parseLong(get("pid")),
          Build.parse(get("build")),
          ServiceBuild.readFrom(properties),
          isAlive(),
          Path.of(get("directory")),
          Path.of(get("counters")),
          get("group"),
          Path.of(get("events")),
          notices,
          Long.parseLong(properties.getProperty(DROPPED, "0")));
    }
  }
}
