package io.hotpair.engine.kernel.state;

import io.hotpair.engine.kernel.model.RulesFeature;
import io.hotpair.journal.record.Checksum;
import io.hotpair.journal.record.OutputRecord;
import io.hotpair.journal.record.RecordLayout;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;

/**
 * A running digest of all answers, in order. Once two nodes have answered differently, their
 * digests never match again. The mixing step is the finalizer of MurmurHash3 (Austin Appleby,
 * public domain).
 */
final class OutputDigest {

  private final Checksum checksum = new Checksum();
  private ByteBuffer viewed;
  private ByteBuffer view;
  private boolean isBulk;
  private long value;

  void onRules(int hotpairRules) {
    isBulk = RulesFeature.HASHES_IN_BULK.isIn(hotpairRules);
  }

  /** Adds an answer. */
  void add(long sequence, DirectBuffer buffer, int length) {
    if (isBulk) {
      long payload = (long) checksumOf(buffer, length) << Integer.SIZE | length;
      value = mix(mix(value ^ sequence) ^ payload);
    } else {
      addByWords(sequence, buffer, length);
    }
  }

  /** The answers' memory is replaced only when it grows. A view of it saves a copy. */
  @SuppressWarnings("ReferenceEquality")
  private int checksumOf(DirectBuffer buffer, int length) {
    ByteBuffer memory = buffer.byteBuffer();
    if (memory == null) {
      return checksum.of(buffer, 0, length);
    }
    if (memory != viewed) {
      viewed = memory;
      view = memory.duplicate();
    }
    int start = buffer.wrapAdjustment();
    return checksum.of(view.limit(start + Math.max(0, length)).position(start));
  }

  private void addByWords(long sequence, DirectBuffer buffer, int length) {
    long hash = mix(value ^ sequence) + length;
    int index = 0;
    for (int end = length - BitUtil.SIZE_OF_LONG; index <= end; index += BitUtil.SIZE_OF_LONG) {
      hash = mix(hash ^ buffer.getLong(index, ByteOrder.LITTLE_ENDIAN));
    }
    long rest = 0;
    for (; index < length; index++) {
      rest = (rest << Byte.SIZE) | (buffer.getByte(index) & 0xFFL);
    }
    value = mix(hash ^ rest);
  }

  void add(OutputRecord output) {
    if (isBulk) {
      value = mix(value ^ output.fingerprint(checksum));
    } else {
      // The record's header is sufficient, because it includes the record's checksum.
      addByWords(output.recordLength(), output.encode(), RecordLayout.PAYLOAD_OFFSET);
    }
  }

  /** Adds the result of a request about a session name. */
  void add(long sequence, long result, long lastApplied) {
    value = mix(mix(mix(value ^ sequence) ^ result) ^ lastApplied);
  }

  long with(long stateDigest) {
    return mix(value ^ mix(stateDigest));
  }

  long value() {
    return value;
  }

  void restore(long saved) {
    value = saved;
  }

  private static long mix(long bits) {
    long hash = bits;
    hash ^= hash >>> 33;
    hash *= 0xff51afd7ed558ccdL;
    hash ^= hash >>> 33;
    hash *= 0xc4ceb9fe1a85ec53L;
    hash ^= hash >>> 33;
    return hash;
  }
}
