package io.hotpair.engine.flow;

import io.hotpair.engine.kv.KeyValueCommands;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Locale;
import java.util.SplittableRandom;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Generates endless, contended key-value operations for a linearizability checker. There are few
 * keys, and the first keys are used most. Every written value is unique. Most compare-and-set
 * operations succeed unless another client has written the key in between. Half of the operations
 * are reads.
 */
final class GeneratedKeyValues implements OperationSource {
  private static final int KEY_COUNT = 16;
  private static final int KEY_LENGTH = 6;
  private static final int SEED_DIGITS = 16;
  private static final int NUMBER_DIGITS = 12;
  private static final int VALUE_LENGTH = SEED_DIGITS + 1 + NUMBER_DIGITS;

  /** The value number for a key that holds no value written by this source. */
  private static final long NONE = 0;

  private final KeyValueCommands commands = new KeyValueCommands();
  private final SplittableRandom random;
  private final UnsafeBuffer[] keys = new UnsafeBuffer[KEY_COUNT];
  private final UnsafeBuffer value;
  private final UnsafeBuffer expected;

  /** The number of the value that each key holds, assuming that no other source writes. */
  private final long[] numbers = new long[KEY_COUNT];

  private long lastNumber = NONE;

  GeneratedKeyValues(long seed) {
    random = new SplittableRandom(seed);
    value = valueOf(seed);
    expected = valueOf(seed);
    for (int i = 0; i < KEY_COUNT; i++) {
      keys[i] =
          new UnsafeBuffer(
              String.format(Locale.ROOT, "key-%02d", i).getBytes(StandardCharsets.US_ASCII));
    }
  }

  @Override
  public int next(MutableDirectBuffer into, int offset) {
    final int key = Math.min(random.nextInt(KEY_COUNT), random.nextInt(KEY_COUNT));
    final int percent = random.nextInt(100);
    if (percent < 50) {
      return commands.get(into, offset, keys[key], 0, KEY_LENGTH);
    }
    if (percent < 75) {
      numbers[key] = nextValue();
      return commands.put(into, offset, keys[key], 0, KEY_LENGTH, value, 0, VALUE_LENGTH);
    }
    if (percent < 95) {
      return compareAndSet(into, offset, key);
    }
    numbers[key] = NONE;
    return commands.delete(into, offset, keys[key], 0, KEY_LENGTH);
  }

  private int compareAndSet(MutableDirectBuffer into, int offset, int key) {
    final long held = numbers[key];
    final boolean guess = held == NONE || random.nextInt(4) == 0;
    final long expectedNumber = guess ? Math.max(NONE, lastNumber - random.nextInt(64)) : held;
    putNumber(expected, expectedNumber);
    final long number = nextValue();
    if (held != NONE && expectedNumber == held) {
      numbers[key] = number;
    }
    return commands.compareAndSet(
        into, offset, keys[key], 0, KEY_LENGTH, expected, 0, VALUE_LENGTH, value, 0, VALUE_LENGTH);
  }

  private long nextValue() {
    lastNumber++;
    putNumber(value, lastNumber);
    return lastNumber;
  }

  private static UnsafeBuffer valueOf(long seed) {
    final byte[] start =
        String.format(Locale.ROOT, "%016x-", seed).getBytes(StandardCharsets.US_ASCII);
    return new UnsafeBuffer(Arrays.copyOf(start, VALUE_LENGTH));
  }

  private static void putNumber(UnsafeBuffer value, long number) {
    long left = number;
    for (int i = VALUE_LENGTH - 1; i > SEED_DIGITS; i--) {
      value.putByte(i, (byte) ('0' + left % 10));
      left /= 10;
    }
  }
}
