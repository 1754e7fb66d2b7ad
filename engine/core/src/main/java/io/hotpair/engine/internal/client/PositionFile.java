package io.hotpair.engine.internal.client;

import io.hotpair.journal.disk.DurableFiles;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Stores a subscriber's position in a text file. The text has a fixed length, so a single write
 * replaces it. The second line contains the cluster id, and is missing in files from earlier
 * releases. Not thread-safe.
 *
 * <p>Only the first position and backward moves are fsynced. Other writes overwrite the text in
 * place, so a power failure leaves an earlier position: outputs are repeated, but never skipped.
 */
public final class PositionFile implements AutoCloseable {
  private static final Pattern LINE =
      Pattern.compile("([0-9]{19}) ([0-9]{19}) (\\S+)\\s*(?:\ncluster ([0-9a-f]{16})\\s*)?");

  private final Path path;
  private final String what;

  /** Not a channel, which an interrupt of the polling thread would close for good. */
  private final RandomAccessFile file;

  private boolean hasPosition;
  private boolean isDurable;
  private long number;
  private long epoch;
  private long clusterId;

  /**
   * Opens or creates the file.
   *
   * @throws IllegalArgumentException if the file is not a position file, or belongs to another
   *     stream or owner.
   */
  public PositionFile(Path path, String what) {
    this.path = path;
    this.what = what;
    try {
      byte[] content = Files.exists(path) ? Files.readAllBytes(path) : new byte[0];
      String text = new String(content, StandardCharsets.UTF_8);
      if (!text.isBlank()) {
        read(text);
      }
      file = new RandomAccessFile(path.toFile(), "rw");
    } catch (IOException e) {
      throw new UncheckedIOException("position file " + path + " cannot be opened: " + e, e);
    }
  }

  private void read(String text) {
    Matcher line = LINE.matcher(text);
    if (!line.matches() || !isLong(line.group(1)) || !isLong(line.group(2))) {
      throw new IllegalArgumentException(
          path
              + " is not a subscriber's position file. Give another file, or delete this one to"
              + " start without a position");
    }
    if (!line.group(3).equals(what)) {
      throw new IllegalArgumentException(
          path
              + " holds a position for "
              + line.group(3)
              + ", not for "
              + what
              + ". Give another file");
    }
    hasPosition = true;
    number = Long.parseLong(line.group(1));
    epoch = Long.parseLong(line.group(2));
    clusterId = line.group(4) == null ? 0 : Long.parseUnsignedLong(line.group(4), 16);
  }

  private static boolean isLong(String digits) {
    return new BigInteger(digits).bitLength() < Long.SIZE;
  }

  /** Returns whether the file holds a position, which may be 0. */
  public boolean hasPosition() {
    return hasPosition;
  }

  public long number() {
    return number;
  }

  public long epoch() {
    return epoch;
  }

  /**
   * Returns the cluster id that the file contained when it was opened, or 0 if it contained none.
   */
  public long clusterId() {
    return clusterId;
  }

  public void write(long newNumber, long newEpoch, long newClusterId) {
    if (hasPosition && newNumber == number) {
      return;
    }
    String line =
        String.format(
            Locale.ROOT,
            "%019d %019d %s%ncluster %016x%n",
            newNumber,
            newEpoch,
            what,
            newClusterId);
    try {
      file.seek(0);
      file.write(line.getBytes(StandardCharsets.UTF_8));
      if (!isDurable || newNumber < number) {
        file.getFD().sync();
        forceDirectory();
        isDurable = true;
      }
    } catch (IOException e) {
      throw new UncheckedIOException("position file " + path + " cannot be written: " + e, e);
    }
    // Update the fields last, so that the next poll repeats a failed write.
    hasPosition = true;
    number = newNumber;
    epoch = newEpoch;
  }

  private void forceDirectory() throws IOException {
    boolean wasInterrupted = Thread.interrupted();
    try {
      DurableFiles.forceDirectory(path.toRealPath().getParent());
    } finally {
      if (wasInterrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  @Override
  public void close() {
    try {
      file.close();
    } catch (IOException e) {
      throw new UncheckedIOException("position file " + path + " cannot be closed: " + e, e);
    }
  }
}
