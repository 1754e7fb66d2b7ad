package io.hotpair.journal.directory;

import io.hotpair.journal.JournalException;
import io.hotpair.journal.disk.DurableFiles;
import io.hotpair.journal.disk.KeyValueFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The NODE file, which names the node that owns a journal directory. A directory without records or
 * installed views can be reassigned to another node.
 */
public record NodeIdentity(String clusterName, int nodeId) {
  public static final String FILE_NAME = "NODE";

  /** The format of a directory whose journal has no batches. It is read, and never written. */
  private static final long FORMAT_WITHOUT_BATCHES = 1;

  /**
   * A build that knows no batches must refuse this format, because it would take a batch for a torn
   * write, and discard the records from there on.
   */
  private static final long FORMAT = 2;

  public static NodeIdentity read(Path directory) {
    if (!Files.isDirectory(directory)) {
      throw new JournalException(
          directory + " is not a directory: give a node's journal directory");
    }
    NodeFiles.requireRestoreComplete(directory);
    KeyValueFile file = KeyValueFile.read(directory.resolve(FILE_NAME));
    if (file.number("format") != FORMAT_WITHOUT_BATCHES) {
      file.requireFormat(FORMAT);
    }
    return new NodeIdentity(file.text("cluster"), (int) file.number("node"));
  }

  /** Assigns the directory to this node, or verifies that it already belongs to this node. */
  public void claim(Path directory, boolean hasSegments) throws IOException {
    Path file = directory.resolve(FILE_NAME);
    if (Files.exists(file)) {
      NodeIdentity owner = read(directory);
      if (owner.equals(this)) {
        markForBatches(directory);
        return;
      }
      if (hasTakenPart(directory)) {
        throw new JournalException(
            directory
                + " holds the journal of "
                + owner
                + ", not of "
                + this
                + ": start it as "
                + owner
                + " again (hotpair.node.id, hotpair.cluster), or give this node an empty"
                + " hotpair.dir");
      }
    } else if (hasSegments) {
      throw new JournalException(
          file + " is missing though there are segments: restore it, or move the segments away");
    }
    write(directory);
  }

  /** Raises an old directory's format durably. This must precede the first batch. */
  public static void markForBatches(Path directory) throws IOException {
    if (KeyValueFile.read(directory.resolve(FILE_NAME)).number("format") != FORMAT) {
      read(directory).write(directory);
    }
  }

  /** Copies the file to another directory, atomically and durably. */
  public static void copy(Path fromDirectory, Path toDirectory) throws IOException {
    DurableFiles.replace(
        toDirectory.resolve(FILE_NAME), Files.readString(fromDirectory.resolve(FILE_NAME)));
  }

  void write(Path directory) throws IOException {
    Map<String, String> values = new LinkedHashMap<>();
    values.put("format", Long.toString(FORMAT));
    values.put("cluster", clusterName);
    values.put("node", Integer.toString(nodeId));
    DurableFiles.replace(directory.resolve(FILE_NAME), KeyValueFile.format(values));
  }

  private static boolean hasTakenPart(Path directory) {
    return Membership.hasAdoptedView(directory) || JournalReader.open(directory).lastSequence() > 0;
  }

  @Override
  public String toString() {
    return "node " + nodeId + " of cluster '" + clusterName + "'";
  }
}
