package io.hotpair.engine.internal.host;

import io.hotpair.engine.internal.threads.Interrupts;
import io.hotpair.journal.Journal;
import io.hotpair.journal.JournalCursor;
import io.hotpair.journal.record.RecordWriter;
import io.hotpair.journal.sbe.RecordKind;
import io.hotpair.journal.writer.ChronicleJournal;
import io.hotpair.transport.TransportException;
import io.hotpair.transport.driver.Library;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.IoUtil;

/** Refuses unsuitable versions of the libraries that only a node needs. */
public final class NodeLibraries {
  static final Library DISRUPTOR =
      new Library("com.lmax", "disruptor", "4.0.0", "com.lmax.disruptor.Sequence");

  static final List<Library> CHRONICLE =
      List.of(
          chronicle("queue", "2026.4", "net.openhft.chronicle.queue.ChronicleQueue"),
          chronicle("wire", "2026.6", "net.openhft.chronicle.wire.Wire"),
          chronicle("bytes", "2026.4", "net.openhft.chronicle.bytes.Bytes"),
          chronicle("threads", "2026.3", "net.openhft.chronicle.threads.Pauser"),
          chronicle("core", "2026.5", "net.openhft.chronicle.core.OS"));

  private static final int TRIAL_BLOCK_BYTES = 256 << 10;

  /**
   * Tries other versions of Chronicle once. Many releases work, but only some mixtures of their
   * jars do, and the version numbers do not show which.
   */
  private static final class Trial {
    static final List<Library> OTHERS =
        CHRONICLE.stream().filter(jar -> !jar.builtWith().equals(jar.version())).toList();

    /** Null if the jars fit together. */
    @SuppressWarnings("StaticAssignmentOfThrowable") // only ever the cause of a new exception
    static final Throwable MISMATCH =
        OTHERS.isEmpty() ? null : Interrupts.deferredDuring(NodeLibraries::findMismatch);
  }

  private NodeLibraries() {}

  private static Library chronicle(String name, String builtWith, String className) {
    return new Library("net.openhft", "chronicle-" + name, builtWith, className);
  }

  /** Throws a {@link io.hotpair.transport.TransportException} unless a node can run. */
  public static void require() {
    if (!Library.has("com.lmax.disruptor.MultiProducerSequencer", "isAvailable", long.class)) {
      throw Library.refusal(List.of(DISRUPTOR), "Disruptor 3.4 or later", null);
    }
    if (Trial.MISMATCH != null) {
      throw Library.refusal(
          Trial.OTHERS,
          "Chronicle jars that fit together, but a trial failed with " + Trial.MISMATCH,
          Trial.MISMATCH);
    }
  }

  /** Throws if Chronicle is excluded, as the manual suggests for a client. Initializes nothing. */
  public static void requireChronicle() {
    readClassPath();
    if (NodeLibraries.class.getClassLoader().getResource("net/openhft/chronicle/core/OS.class")
        == null) {
      throw new TransportException(
          "a node needs Chronicle Queue, which only a client may exclude. Remove the exclusion of net.openhft from your build");
    }
  }

  /** Lets this module use a node's libraries if a build tool has left them on the class path. */
  static void readClassPath() {
    Module own = NodeLibraries.class.getModule();
    if (own.isNamed()) {
      own.addReads(ClassLoader.getSystemClassLoader().getUnnamedModule());
    }
  }

  private static Throwable findMismatch() {
    try {
      Path directory = Files.createTempDirectory("hotpair-chronicle-trial");
      try {
        appendAndRead(directory);
      } finally {
        IoUtil.delete(directory.toFile(), true);
      }
      return null;
    } catch (IllegalAccessError e) {
      throw e; // a JVM option is missing, which no other version would remedy
    } catch (IncompatibleClassChangeError | NoClassDefFoundError | VerifyError e) {
      return e;
    } catch (IOException | RuntimeException e) {
      // An unusable temporary directory must not stop a node.
      return Stream.<Throwable>iterate(e, Objects::nonNull, Throwable::getCause)
          .filter(ClassCastException.class::isInstance)
          .findFirst()
          .orElse(null);
    }
  }

  private static void appendAndRead(Path directory) {
    var record = new ExpandableArrayBuffer();
    var writer = new RecordWriter();
    int length = writer.encode(record, 0, RecordKind.OPERATION, 1, 1, 0);
    writer.stamp(1, 1, 0).seal();
    var context =
        new ChronicleJournal.Context()
            .directory(directory)
            .clusterName("trial")
            .nodeId(0)
            .blockBytes(TRIAL_BLOCK_BYTES);
    try (Journal journal = ChronicleJournal.open(context)) {
      journal.append(record, 0, length);
      try (JournalCursor cursor = journal.cursor(1)) {
        cursor.next();
      }
    }
  }
}
