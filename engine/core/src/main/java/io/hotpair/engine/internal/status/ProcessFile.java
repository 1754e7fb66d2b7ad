package io.hotpair.engine.internal.status;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.events.EventLog;
import io.hotpair.engine.events.NoticeCode;
import io.hotpair.engine.events.Notices;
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

/**
 * A small file that says where a serving process has its counters and its events, and what is
 * refused or degraded there: so whoever knows the process's directory finds it. It lies in the
 * host's memory, so that a disk that is full or hangs keeps nobody from writing or reading it.
 * Deleted when the process ends; one that a killed process leaves behind is told by its pid and
 * start time.
 */
public final class ProcessFile implements AutoCloseable {
  private static final String PREFIX = "hotpair.process-";
  private static final String SUFFIX = ".properties";
  private static final String NOTICE = "notice.";
  private static final String OWN_NOTICE = "statusFile";
  private static final Duration LEFT_BEHIND = Duration.ofDays(1);

  /** Of what follows the command's name in a process's stat, which may have blanks itself. */
  private static final int START_FIELD = 19;

  private final Path file;
  private final Properties properties;
  private boolean isClosed;

  private ProcessFile(Path file, Properties properties) {
    this.file = file;
    this.properties = properties;
  }

  /**
   * A process, or the part of it that serves one component.
   *
   * @param name node-0, node-1, watchdog and so on.
   * @param isAlive false if it ended without a word: it was killed, or crashed.
   * @param directory hotpair.dir.
   * @param counters directory of its media driver.
   * @param group that its counters are about, where the process serves several; else empty.
   * @param events file that its events go to.
   * @param notices what is refused or degraded there, by key.
   */
  public record Entry(
      String name,
      long pid,
      boolean isAlive,
      Path directory,
      Path counters,
      String group,
      Path events,
      SortedMap<String, String> notices) {}

  /**
   * Writes it, and keeps the process's notices in it. A process that cannot be shown serves all the
   * same. To be closed when the process ends. {@code counters} and {@code group} are as in an
   * {@link Entry}.
   */
  public static ProcessFile write(
      Settings settings, String name, String counters, String group, EventLog log) {
    Path directory = Path.of(settings.get(Setting.DIR)).toAbsolutePath().normalize();
    String pid = Long.toString(ProcessHandle.current().pid());
    Properties properties = new Properties();
    properties.setProperty("name", name);
    properties.setProperty("pid", pid);
    properties.setProperty("started", startOf(pid));
    properties.setProperty("directory", directory.toString());
    properties.setProperty("realDirectory", realPath(directory).toString());
    properties.setProperty("group", group);
    properties.setProperty("counters", Path.of(counters).toAbsolutePath().toString());
    properties.setProperty("events", log.file().toString());
    String id = pid + "-" + Integer.toHexString((name + directory).hashCode());
    ProcessFile file = new ProcessFile(memory().resolve(PREFIX + id + SUFFIX), properties);
    removeLeftBehind(name, directory);
    log.notices().listen((notice, isOver) -> file.publish(log.notices()));
    if (!file.publish(log.notices())) {
      log.event("notShown", "file", file.path());
    }
    return file;
  }

  /** Where media drivers have their buffers, whatever the settings say of this process's own. */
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

  /** Ticks from the system's start to that of a process: no step of a clock changes them. */
  private static String startOf(String pid) {
    try {
      String stat = Files.readString(Path.of("/proc", pid, "stat"));
      return stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1)[START_FIELD];
    } catch (IOException | IndexOutOfBoundsException e) {
      return "";
    }
  }

  private static void removeLeftBehind(String name, Path directory) {
    Instant old = Instant.now().minus(LEFT_BEHIND);
    for (Written one : Written.all()) {
      boolean isReplaced = one.says("name", name) && one.says("directory", directory.toString());
      if (!one.isAlive() && (isReplaced || one.isOlderThan(old))) {
        one.delete();
      }
    }
  }

  private boolean publish(Notices notices) {
    boolean isWritten = update(notices);
    if (isWritten) {
      notices.clear(OWN_NOTICE);
    } else {
      notices.raise(
          NoticeCode.STATUS_FILE_FAILED,
          OWN_NOTICE,
          "The status file "
              + file
              + " cannot be written. The process keeps serving, but 'hotpair status' may"
              + " miss it or its notices. Make that directory writable and free space in it.");
    }
    return isWritten;
  }

  private synchronized boolean update(Notices notices) {
    if (isClosed) {
      return true;
    }
    properties.keySet().removeIf(key -> key.toString().startsWith(NOTICE));
    notices.current().forEach(each -> properties.setProperty(NOTICE + each.key(), each.text()));
    // A reader sees all of it or none: it is written beside, and moved there.
    Path draft = file.resolveSibling(file.getFileName() + ".new");
    try {
      try (Writer writer = Files.newBufferedWriter(draft)) {
        properties.store(writer, null);
      }
      Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
      return true;
    } catch (IOException e) {
      return false; // standard error and the event log say it, too
    }
  }

  /** The processes that are alive with a {@code hotpair.dir}, by name. */
  public static List<Entry> running(Path directory) {
    return of(directory).stream().filter(Entry::isAlive).toList();
  }

  /** The processes that run with a {@code hotpair.dir}, or did until they were killed, by name. */
  public static List<Entry> of(Path directory) {
    Path absolute = directory.toAbsolutePath().normalize();
    List<Entry> found = of("directory", absolute);
    // By another name, perhaps: only the disk knows.
    return found.isEmpty()
        ? DiskAnswer.to(() -> realPath(absolute))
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

  /** One that is there, whoever has written it. */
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
            // The process ended just now, or it is another user's, or none of ours.
          }
        }
      } catch (IOException | DirectoryIteratorException e) {
        return all; // nobody could write there either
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
      return !get("started").isEmpty() && get("started").equals(startOf(get("pid")));
    }

    boolean isOlderThan(Instant time) {
      try {
        return Files.getLastModifiedTime(file).toInstant().isBefore(time);
      } catch (IOException e) {
        return false; // it is gone
      }
    }

    void delete() {
      try {
        Files.deleteIfExists(file);
      } catch (IOException e) {
        // another user's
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
          isAlive(),
          Path.of(get("directory")),
          Path.of(get("counters")),
          get("group"),
          Path.of(get("events")),
          notices);
    }
  }
}
