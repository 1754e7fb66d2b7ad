package io.hotpair.engine.lab.simulator.storage;

import io.hotpair.engine.lab.simulator.base.SimRandom;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** The content of a file that is written from its start to its end. */
final class SimFile {
  private byte[] bytes = new byte[0];
  private int length;
  private int forced;

  /** The offset of a byte that reads wrong, or -1. */
  private int corruptAt = -1;

  int length() {
    return length;
  }

  int read(ByteBuffer target, int position) {
    if (position >= length) {
      return -1;
    }
    int start = target.position();
    int count = Math.min(target.remaining(), length - position);
    target.put(bytes, position, count);
    if (corruptAt >= position && corruptAt < position + count) {
      target.put(start + corruptAt - position, (byte) ~bytes[corruptAt]);
    }
    return count;
  }

  void write(ByteBuffer source, int position) {
    length = Math.max(length, position + source.remaining());
    if (length > bytes.length) {
      bytes = Arrays.copyOf(bytes, Math.max(length, 2 * bytes.length));
    }
    source.get(bytes, position, source.remaining());
  }

  void force() {
    forceUpTo(length);
  }

  void forceUpTo(int offset) {
    forced = Math.max(forced, offset);
  }

  /** Truncates what was not fsynced at a random offset, or replaces the rest with zeros. */
  void losePower(SimRandom random) {
    int kept = forced + random.below(length - forced + 1);
    Arrays.fill(bytes, kept, length, (byte) 0);
    if (random.happens(0.5)) {
      length = kept;
    }
    forced = length;
  }

  void corrupt(SimRandom random) {
    corruptAt = random.below(length);
  }

  void undoCorruption() {
    corruptAt = -1;
  }

  boolean isCorrupt() {
    return corruptAt >= 0;
  }

  SimFile copy() {
    return remains(false);
  }

  /** See {@link SimDisk#remains}. */
  SimFile remains(boolean isPowerLoss) {
    SimFile copy = new SimFile();
    copy.write(ByteBuffer.wrap(bytes, 0, isPowerLoss ? forced : length), 0);
    copy.force();
    return copy;
  }
}
