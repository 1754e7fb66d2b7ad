package io.hotpair.engine.internal.storage;

import io.hotpair.engine.internal.snapshot.Disk;
import io.hotpair.engine.kernel.model.Digest;
import io.hotpair.engine.kernel.node.pipeline.ReplayMismatchException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The mismatch at which a node's replay has stopped, and the operator's decision about it (S9). The
 * node deletes the file once it has carried the decision out, or once a replay has matched.
 */
public final class MismatchFile {
  static final String NAME = "MISMATCH";

  private static final String ACCEPTED = "accepted ";
  private static final Pattern FORM =
      Pattern.compile(
          "(\\w+) (\\d{1,18}) (\\d{1,18}) (\\S+)\n(?:" + ACCEPTED + "(.*))?", Pattern.DOTALL);

  private final Disk disk;
  private final Path file;

  /**
   * A mismatch.
   *
   * @param id identifies the record, both results and the build, so a decision fits no other (I5)
   * @param matchedTo the last record up to which the results are known to be unchanged
   * @param acceptedWhy the operator's reason for accepting the new results, or null
   */
  public record Mismatch(
      String id, long matchedTo, long sequence, String build, @Nullable String acceptedWhy) {
    static Mismatch of(ReplayMismatchException found, String build) {
      long hash =
          Digest.of(found.sequence() + " " + found.stored() + " " + found.replayed() + " " + build);
      return new Mismatch(
          HexFormat.of().toHexDigits(hash), found.matchedTo(), found.sequence(), build, null);
    }
  }

  public MismatchFile(Disk disk, Path directory) {
    this.disk = disk;
    file = directory.resolve(NAME);
  }

  /** A damaged file counts as missing, because the next replay finds the mismatch again. */
  public Optional<Mismatch> read() throws IOException {
    Matcher parts = FORM.matcher(disk.exists(file) ? disk.readText(file) : "");
    return parts.matches()
        ? Optional.of(
            new Mismatch(
                parts.group(1),
                Long.parseLong(parts.group(2)),
                Long.parseLong(parts.group(3)),
                parts.group(4),
                parts.group(5)))
        : Optional.empty();
  }

  /** Stores an operator's decision, which the node's next launch carries out. */
  public void accept(Mismatch mismatch, String why) throws IOException {
    disk.replace(file, line(mismatch) + ACCEPTED + why);
  }

  /** Keeps a decision about the same mismatch, which may have been made during this launch. */
  void store(Mismatch mismatch) throws IOException {
    if (read().filter(known -> known.id().equals(mismatch.id())).isEmpty()) {
      disk.replace(file, line(mismatch));
    }
  }

  private static String line(Mismatch mismatch) {
    return mismatch.id()
        + " "
        + mismatch.matchedTo()
        + " "
        + mismatch.sequence()
        + " "
        + mismatch.build()
        + "\n";
  }

  void delete() throws IOException {
    if (disk.exists(file)) {
      disk.deleteDurably(file);
    }
  }
}
