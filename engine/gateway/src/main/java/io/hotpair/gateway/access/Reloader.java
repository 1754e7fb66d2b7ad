package io.hotpair.gateway.access;

import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.agrona.concurrent.NanoClock;
import org.jspecify.annotations.Nullable;

/**
 * Rereads a gateway's files on a background thread, and hands each valid change to the gateway's
 * thread. A change counts once two consecutive reads agree, because editors truncate a file before
 * they write it. The same thread warns of certificates that expire.
 */
public final class Reloader<T extends Reloader.Config> implements AutoCloseable {
  private static final long INTERVAL_MS = 400;
  private static final long REMINDER_NS = TimeUnit.DAYS.toNanos(1);
  private static final String CODE = "SETTINGS_NOT_APPLIED: ";

  /** A validated, immutable configuration. */
  public interface Config {
    Access access();

    /** Returns which of the given settings have no effect, or null. */
    default @Nullable String warning() {
      return null;
    }
  }

  /** Validates what was read, without reading anything again. */
  @FunctionalInterface
  public interface Parser<T> {
    T parse() throws IOException;
  }

  /**
   * One read of all files.
   *
   * @param content equals the content of another reading if nothing has changed
   */
  public record Reading<T>(Object content, Parser<T> parser) {}

  private final Supplier<Reading<T>> source;
  private final NanoClock clock;
  private final Consumer<String> log;
  private final ExecutorService thread = BackgroundThreads.create("gateway-settings");
  private final Semaphore requests = new Semaphore(0);
  private Object lastRead;
  private @Nullable Object lastParsed;
  private @Nullable String certificateNotice;
  private long certificateNoticeNs;
  private volatile T latest;
  private volatile T inForce;
  private volatile long checkedAtNs;
  private volatile @Nullable String notice;

  /**
   * Parses the first reading. Call {@link #start} next.
   *
   * @throws IOException if that reading is invalid.
   */
  public Reloader(
      Reading<T> first, Supplier<Reading<T>> source, NanoClock clock, Consumer<String> log)
      throws IOException {
    this.source = source;
    this.clock = clock;
    this.log = log;
    lastRead = first.content();
    lastParsed = lastRead;
    latest = first.parser().parse();
    inForce = latest;
    checkedAtNs = clock.nanoTime();
    report(latest.warning(), true);
    warnOfCertificates();
  }

  public void start() {
    thread.execute(this::run);
  }

  /** Rereads the files at once, and takes them to be complete. Thread-safe. */
  public void request() {
    requests.release();
  }

  /**
   * Puts the latest valid configuration in force. Call this method on the gateway's thread.
   *
   * @return that configuration, or null if it was in force already.
   */
  public @Nullable T poll() {
    T next = latest;
    if (next == inForce) {
      return null;
    }
    inForce = next;
    return next;
  }

  /** Returns the configuration that is in force. Thread-safe. */
  public T current() {
    return inForce;
  }

  Access access() {
    return inForce.access();
  }

  /** Returns whether each valid change from before that time is in force. Thread-safe. */
  boolean isCurrentAsOf(long timeNs) {
    return checkedAtNs - timeNs >= 0 && latest == inForce;
  }

  /** Returns why the files are not fully in force, or null if they are. Thread-safe. */
  public @Nullable String notice() {
    return notice;
  }

  /** Returns the present state of the certificates that are in force. Thread-safe. */
  public CertificateStatus certificates() {
    Tls tls = access().tls();
    return tls == null ? CertificateStatus.WITHOUT_TLS : tls.status();
  }

  private void warnOfCertificates() {
    String text = certificates().notice();
    long nowNs = clock.nanoTime();
    if (text != null
        && (!text.equals(certificateNotice) || nowNs - certificateNoticeNs >= REMINDER_NS)) {
      certificateNoticeNs = nowNs;
      log.accept(text);
    }
    certificateNotice = text;
  }

  private void run() {
    try {
      while (!thread.isShutdown()) {
        try {
          check(requests.tryAcquire(INTERVAL_MS, TimeUnit.MILLISECONDS));
        } catch (RuntimeException | Error e) {
          // Without this thread, a removed user could trade for good (S11).
          notice = CODE + "The files could not be checked. The gateway keeps trying.";
          lastParsed = null;
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  void check(boolean isRequested) {
    long startNs = clock.nanoTime();
    Reading<T> reading = read();
    boolean isComplete = isRequested || reading.content().equals(lastRead);
    lastRead = reading.content();
    if (isComplete && !thread.isShutdown()) {
      if (isRequested || !lastRead.equals(lastParsed)) {
        lastParsed = lastRead;
        load(reading.parser(), isRequested);
      }
      checkedAtNs = startNs;
    }
    warnOfCertificates();
  }

  private Reading<T> read() {
    try {
      return source.get();
    } catch (RuntimeException | Error e) {
      return new Reading<>(
          e.toString(),
          () -> {
            throw e;
          });
    }
  }

  private void load(Parser<T> parser, boolean isRequested) {
    try {
      T next = parser.parse();
      Passwords passwords = next.access().passwords();
      if (passwords != null) {
        passwords.checkNotTruncated(Objects.requireNonNull(latest.access().passwords()));
      }
      latest = next;
      report(next.warning(), isRequested);
      log.accept("the settings are reloaded");
    } catch (OutOfMemoryError e) {
      lastParsed = null; // the files may be valid, so the next check parses them again
      report("The files could not be loaded, and the gateway keeps trying: " + e, false);
    } catch (IOException | RuntimeException | Error e) {
      // Each refused edit is logged, even for an old fault: the edit may have removed a user.
      report(
          "The earlier settings, passwords and certificates stay in force until you fix this: "
              + Objects.requireNonNullElse(e.getMessage(), e.toString()),
          true);
    }
  }

  private void report(@Nullable String problem, boolean mustLog) {
    String before = notice;
    String text = problem == null ? null : CODE + problem;
    notice = text;
    if (text != null && (mustLog || !text.equals(before))) {
      log.accept(text);
    }
  }

  /** Does not wait, because the thread may be blocked in a file system. */
  @Override
  public void close() {
    thread.shutdownNow();
  }
}
