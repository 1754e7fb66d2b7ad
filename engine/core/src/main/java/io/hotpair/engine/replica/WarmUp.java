package io.hotpair.engine.replica;

import io.hotpair.engine.JvmOptions;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.internal.host.IdleMode;
import io.hotpair.engine.internal.warmup.ScratchRun;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.agrona.IoUtil;

/**
 * Warms up a client program, so that its first operations do not run uncompiled code. A node needs
 * no call, because it warms itself up.
 *
 * <p>The warm-up runs {@code HotpairClient}, {@code AsyncClient} and {@code StreamFollower} against
 * a scratch cluster inside this JVM. That cluster uses the loopback interface and a temporary
 * directory. The real cluster receives nothing, and does not have to be running.
 */
public final class WarmUp {
  private static final Duration DEFAULT_LIMIT = Duration.ofSeconds(30);
  private static final String STREAM = "echo";
  private static final String PREFIX = "hotpair-warm-up-";

  /** Far longer than a scratch cluster can run before it reaches its size limit. */
  private static final Duration LEFT_BEHIND = Duration.ofHours(1);

  private WarmUp() {}

  /** Warms up for at most 30 seconds. See {@link #client(Settings, Duration)}. */
  public static boolean client(Settings settings) {
    return client(settings, DEFAULT_LIMIT);
  }

  /**
   * Warms up the client code, and blocks until the JIT compiler is quiet. Call this once, before
   * the program's latency matters. The call keeps about one core busy. If the calling thread is
   * interrupted, the warm-up ends early and the thread stays interrupted.
   *
   * @param settings the settings of the program's real clients. The warm-up uses the same MTU, and
   *     signs its datagrams if the settings name a key.
   * @param limit the time after which the load stops. Removing the scratch cluster takes a little
   *     longer.
   * @return true if the compiler became quiet, or false if the warm-up ended earlier.
   * @throws IllegalArgumentException if the limit is negative.
   * @throws IllegalStateException if the JVM lacks the options that a replica needs, or the scratch
   *     cluster fails. The program's real clients are not affected.
   * @throws UncheckedIOException if no temporary directory can be created.
   */
  public static boolean client(Settings settings, Duration limit) {
    if (limit.isNegative()) {
      throw new IllegalArgumentException("the limit must not be negative: " + limit);
    }
    JvmOptions.requireAll();
    ScratchRun.Workload workload =
        ScratchRun.Workload.echo(
            List.of(STREAM), clients -> clients.connectForClient(STREAM), () -> false);
    Settings asClient = settings.with(Setting.IDLE, IdleMode.ofClient(settings));
    ScratchRun run = ScratchRun.start(asClient, newDirectory(), workload);
    try {
      run.end().get(TimeUnit.NANOSECONDS.convert(limit), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException | TimeoutException e) {
      // The result below reports both.
    }
    run.cancel();
    try {
      return run.end().join() == ScratchRun.End.COMPILED;
    } catch (CompletionException e) {
      throw new IllegalStateException("the warm-up failed: " + e.getCause(), e.getCause());
    }
  }

  private static Path newDirectory() {
    try {
      Path directory = Files.createTempDirectory(PREFIX);
      removeLeftBehind(directory, Instant.now());
      return directory;
    } catch (IOException e) {
      throw new UncheckedIOException(
          "the warm-up cannot create a temporary directory. Set java.io.tmpdir to a writable one",
          e);
    }
  }

  /** Removes the directories beside {@code own} that this user's killed programs have left. */
  static void removeLeftBehind(Path own, Instant now) {
    try (DirectoryStream<Path> others = Files.newDirectoryStream(own.getParent(), PREFIX + "*")) {
      UserPrincipal user = Files.getOwner(own);
      for (Path other : others) {
        if (Files.isDirectory(other, LinkOption.NOFOLLOW_LINKS)
            && Files.getOwner(other, LinkOption.NOFOLLOW_LINKS).equals(user)
            && Files.getLastModifiedTime(other).toInstant().isBefore(now.minus(LEFT_BEHIND))) {
          IoUtil.delete(other.toFile(), true);
        }
      }
    } catch (IOException e) {
      // Another program is removing the same directories. The next warm-up removes the rest.
    }
  }
}
