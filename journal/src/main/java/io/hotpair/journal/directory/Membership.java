package io.hotpair.journal.directory;

import io.hotpair.journal.JournalException;
import io.hotpair.journal.disk.DurableFiles;
import io.hotpair.journal.disk.HeldFile;
import io.hotpair.journal.disk.KeyValueFile;
import io.hotpair.journal.disk.Shortage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The MEMBERSHIP file, which records a directory's cluster, register and last installed view. It
 * distinguishes the directory that a member used from any other directory, and from an older copy
 * of itself. It also lists the processes that were <em>complete</em>: all that they acknowledged is
 * fsynced in this directory's journal. Thread-safe.
 */
public final class Membership {
  static final String FILE_NAME = "MEMBERSHIP";
  private static final long FORMAT = 1;
  private static final String VOLUME = "volume";
  private static final String CLUSTER = "cluster";
  private static final String REGISTER = "register";
  private static final String VERSION = "version";
  private static final String COMPLETE = "complete";

  private final Path file;
  private final long volumeId;
  private volatile Kept kept;

  private record Kept(long clusterId, long registerId, long version, List<Long> complete) {}

  private Membership(Path file, long volumeId, Kept kept) {
    this.file = file;
    this.volumeId = volumeId;
    this.kept = kept;
  }

  /**
   * Reads a directory's membership. If the file is missing, it is created with a new volume id.
   *
   * @param directory the node's directory, which this process must have locked.
   * @throws JournalException if the file cannot be read or written.
   */
  public static Membership open(Path directory) {
    Path file = directory.resolve(FILE_NAME);
    if (Files.exists(file)) {
      KeyValueFile values = KeyValueFile.read(file);
      values.requireFormat(FORMAT);
      return new Membership(
          file,
          values.number(VOLUME),
          new Kept(
              values.number(CLUSTER),
              values.number(REGISTER),
              values.number(VERSION),
              values.numbers(COMPLETE)));
    }
    Membership made =
        new Membership(file, new SecureRandom().nextLong(), new Kept(0, 0, 0, List.of()));
    made.write(made.kept);
    return made;
  }

  static boolean hasAdoptedView(Path directory) {
    Path file = directory.resolve(FILE_NAME);
    return Files.exists(file) && KeyValueFile.read(file).number(VERSION) > 0;
  }

  /**
   * Clears the membership if the node was registered but never installed a view. The directory can
   * then join any cluster.
   */
  public static void leaveIfUnused(Path directory) {
    if (Files.exists(directory.resolve(FILE_NAME)) && !hasAdoptedView(directory)) {
      open(directory).keep(0, 0, 0);
    }
  }

  /**
   * Stores the membership, and fsyncs it before returning.
   *
   * @param registerId the register that the node follows.
   * @param version the version of the last view that the node installed.
   * @throws JournalException if the disk fails.
   */
  public synchronized void keep(long clusterId, long registerId, long version) {
    // Another cluster issues the same incarnations again.
    keep(
        new Kept(
            clusterId,
            registerId,
            version,
            clusterId == kept.clusterId ? kept.complete : List.of()));
  }

  /**
   * Stores the incarnations of the complete processes, and fsyncs them before returning.
   *
   * @throws JournalException if the disk fails.
   */
  public synchronized void keepComplete(List<Long> incarnations) {
    keep(new Kept(kept.clusterId, kept.registerId, kept.version, List.copyOf(incarnations)));
  }

  /** Returns the incarnations of the complete processes. */
  public List<Long> complete() {
    return kept.complete;
  }

  /** Withdraws the marks of all processes, before their journal is moved away. */
  static void forgetComplete(Path directory) {
    if (Files.exists(directory.resolve(FILE_NAME))) {
      open(directory).keepComplete(List.of());
    }
  }

  private void keep(Kept next) {
    if (!next.equals(kept)) {
      write(next);
      kept = next;
    }
  }

  /** Writes the file again if it was deleted, and returns whether it was. */
  public synchronized boolean rewriteDeleted() {
    boolean isDeleted = HeldFile.isDeleted(file.toFile());
    if (isDeleted) {
      write(kept);
    }
    return isDeleted;
  }

  private void write(Kept next) {
    Map<String, String> values = new LinkedHashMap<>();
    values.put("format", Long.toString(FORMAT));
    values.put(VOLUME, Long.toString(volumeId));
    values.put(CLUSTER, Long.toString(next.clusterId));
    values.put(REGISTER, Long.toString(next.registerId));
    values.put(VERSION, Long.toString(next.version));
    values.put(
        COMPLETE, next.complete.stream().map(String::valueOf).collect(Collectors.joining(" ")));
    try {
      DurableFiles.replace(file, KeyValueFile.format(values));
    } catch (IOException e) {
      throw new JournalException(file + " cannot be written: " + e + Shortage.explain(file, e), e);
    }
  }

  /**
   * Returns the random id that the directory got when it was created. Copies of the directory have
   * the same id.
   */
  public long volumeId() {
    return volumeId;
  }

  /**
   * Returns the id of the directory's cluster, or 0 if the directory has never joined a cluster.
   */
  public long clusterId() {
    return kept.clusterId;
  }

  /**
   * Returns the id of the register that the node follows, or 0 if the node has never joined a
   * cluster.
   */
  public long registerId() {
    return kept.registerId;
  }

  /**
   * Returns the version of the last view that the node is known to have installed, or 0 if there is
   * none.
   */
  public long version() {
    return kept.version;
  }
}
