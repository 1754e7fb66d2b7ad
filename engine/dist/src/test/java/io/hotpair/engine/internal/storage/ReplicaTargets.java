package io.hotpair.engine.internal.storage;

import io.hotpair.engine.kernel.model.StoredView;
import io.hotpair.engine.protocol.Member;
import io.hotpair.fuzz.MessageTargets;
import io.hotpair.fuzz.Target;
import io.hotpair.journal.JournalException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32C;

/** Fuzz target for the file in which a node keeps its copy of the view. */
public final class ReplicaTargets {
  private static final int SLOT_LENGTH = 4_096;

  /** A slot starts with its checksum and its length. */
  private static final int BODY = 2 * Integer.BYTES;

  private static final Path HERE = Path.of("");

  private ReplicaTargets() {}

  public static List<Target> all() throws IOException {
    return List.of(new Target("kept-view", ReplicaTargets::read, List.of(seed())));
  }

  /** The input is the body of a slot, which gets a correct checksum. */
  private static boolean read(byte[] input) throws Exception {
    int length = Math.min(input.length, SLOT_LENGTH - BODY);
    ByteBuffer file = ByteBuffer.allocate(2 * SLOT_LENGTH).order(ByteOrder.LITTLE_ENDIAN);
    file.putInt(0).putInt(length).put(input, 0, length);
    CRC32C crc = new CRC32C();
    crc.update(file.array(), Integer.BYTES, Integer.BYTES + length);
    file.putInt(0, (int) crc.getValue());
    Target.write(StoredViewFile.FILE_NAME, file.array());
    try (StoredViewFile opened = StoredViewFile.open(HERE)) {
      return !opened.found().equals(StoredView.NONE);
    } catch (JournalException e) {
      return false;
    }
  }

  private static byte[] seed() throws IOException {
    try (StoredViewFile file = StoredViewFile.open(HERE)) {
      file.write(MessageTargets.KEPT, null);
      file.force(); // sends the second write to the first slot
      file.write(MessageTargets.KEPT, new Member(2, 9));
    }
    byte[] content = Files.readAllBytes(Path.of(StoredViewFile.FILE_NAME));
    int length = ByteBuffer.wrap(content).order(ByteOrder.LITTLE_ENDIAN).getInt(Integer.BYTES);
    return Arrays.copyOfRange(content, BODY, BODY + length);
  }
}
