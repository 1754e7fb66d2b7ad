package io.hotpair.engine.kv;

import io.hotpair.engine.kv.sbe.CompareAndSetEncoder;
import io.hotpair.engine.kv.sbe.DeleteEncoder;
import io.hotpair.engine.kv.sbe.GetEncoder;
import io.hotpair.engine.kv.sbe.MessageHeaderEncoder;
import io.hotpair.engine.kv.sbe.PutEncoder;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * Encodes operations for the {@link KeyValueService}. Each method writes one operation into the
 * buffer {@code into} at {@code offset}, and returns the encoded length in bytes. The buffer must
 * be large enough. Allocation-free and not thread-safe.
 *
 * <p>Keys and values of up to 65,535 bytes can be encoded. The service has lower limits, and
 * answers with an error status if they are exceeded.
 */
public final class KeyValueCommands {
  private final MessageHeaderEncoder header = new MessageHeaderEncoder();
  private final GetEncoder get = new GetEncoder();
  private final PutEncoder put = new PutEncoder();
  private final CompareAndSetEncoder compareAndSet = new CompareAndSetEncoder();
  private final DeleteEncoder delete = new DeleteEncoder();

  /** Encodes an operation that reads a key, and returns the encoded length. */
  public int get(
      MutableDirectBuffer into, int offset, DirectBuffer key, int keyOffset, int keyLength) {
    get.wrapAndApplyHeader(into, offset, header).putKey(key, keyOffset, keyLength);
    return get.limit() - offset;
  }

  /** Encodes an operation that sets a key's value, and returns the encoded length. */
  public int put(
      MutableDirectBuffer into,
      int offset,
      DirectBuffer key,
      int keyOffset,
      int keyLength,
      DirectBuffer value,
      int valueOffset,
      int valueLength) {
    put.wrapAndApplyHeader(into, offset, header)
        .putKey(key, keyOffset, keyLength)
        .putValue(value, valueOffset, valueLength);
    return put.limit() - offset;
  }

  /**
   * Encodes an operation that sets a key's value only if its current value equals {@code expected}.
   * Returns the encoded length.
   */
  public int compareAndSet(
      MutableDirectBuffer into,
      int offset,
      DirectBuffer key,
      int keyOffset,
      int keyLength,
      DirectBuffer expected,
      int expectedOffset,
      int expectedLength,
      DirectBuffer value,
      int valueOffset,
      int valueLength) {
    compareAndSet
        .wrapAndApplyHeader(into, offset, header)
        .putKey(key, keyOffset, keyLength)
        .putExpected(expected, expectedOffset, expectedLength)
        .putValue(value, valueOffset, valueLength);
    return compareAndSet.limit() - offset;
  }

  /** Encodes an operation that removes a key, and returns the encoded length. */
  public int delete(
      MutableDirectBuffer into, int offset, DirectBuffer key, int keyOffset, int keyLength) {
    delete.wrapAndApplyHeader(into, offset, header).putKey(key, keyOffset, keyLength);
    return delete.limit() - offset;
  }
}
