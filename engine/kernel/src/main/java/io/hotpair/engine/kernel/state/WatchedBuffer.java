package io.hotpair.engine.kernel.state;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A view of a {@link ServiceInput} for the test tools, which reports reads outside the input. Each
 * read still returns what it returns on a node. An exception would change the service's behavior,
 * and the service could catch it. Agrona has no hook for reads, so each getter is overridden.
 */
final class WatchedBuffer extends UnsafeBuffer {
  private final String kind;
  private final int start;
  private final int inputLength;
  private final Consumer<String> listener;

  WatchedBuffer(
      DirectBuffer buffer, String kind, int start, int inputLength, Consumer<String> listener) {
    super(buffer);
    this.kind = kind;
    this.start = start;
    this.inputLength = inputLength;
    this.listener = listener;
  }

  private void onRead(int index, int length) {
    long first = (long) index - start;
    if (length > 0 && (first < 0 || first + length > inputLength)) {
      listener.accept(
          "reads %s bytes at position %s of its %s, which has only %s bytes, in %s"
              .formatted(length, first, kind, inputLength, reader()));
    }
  }

  private static String reader() {
    return StackWalker.getInstance()
        .walk(frames ->
            frames
                .filter(frame -> !frame.getClassName().equals(WatchedBuffer.class.getName()))
                .filter(frame -> !frame.getClassName().startsWith("org.agrona."))
                .map(frame -> frame.toStackTraceElement().toString())
                .findFirst()
                .orElseThrow());
  }

  /** Another buffer calls this before it copies from this buffer. */
  @Override
  public void boundsCheck(int index, int length) {
    onRead(index, length);
    super.boundsCheck(index, length);
  }

  @Override
  public byte getByte(int index) {
    onRead(index, Byte.BYTES);
    return super.getByte(index);
  }

  @Override
  public char getChar(int index) {
    onRead(index, Character.BYTES);
    return super.getChar(index);
  }

  @Override
  public char getChar(int index, ByteOrder byteOrder) {
    onRead(index, Character.BYTES);
    return super.getChar(index, byteOrder);
  }

  @Override
  public short getShort(int index) {
    onRead(index, Short.BYTES);
    return super.getShort(index);
  }

  @Override
  public short getShort(int index, ByteOrder byteOrder) {
    onRead(index, Short.BYTES);
    return super.getShort(index, byteOrder);
  }

  @Override
  public int getInt(int index) {
    onRead(index, Integer.BYTES);
    return super.getInt(index);
  }

  @Override
  public int getInt(int index, ByteOrder byteOrder) {
    onRead(index, Integer.BYTES);
    return super.getInt(index, byteOrder);
  }

  @Override
  public long getLong(int index) {
    onRead(index, Long.BYTES);
    return super.getLong(index);
  }

  @Override
  public long getLong(int index, ByteOrder byteOrder) {
    onRead(index, Long.BYTES);
    return super.getLong(index, byteOrder);
  }

  @Override
  public float getFloat(int index) {
    onRead(index, Float.BYTES);
    return super.getFloat(index);
  }

  @Override
  public float getFloat(int index, ByteOrder byteOrder) {
    onRead(index, Float.BYTES);
    return super.getFloat(index, byteOrder);
  }

  @Override
  public double getDouble(int index) {
    onRead(index, Double.BYTES);
    return super.getDouble(index);
  }

  @Override
  public double getDouble(int index, ByteOrder byteOrder) {
    onRead(index, Double.BYTES);
    return super.getDouble(index, byteOrder);
  }

  @Override
  public void getBytes(int index, byte[] dst) {
    onRead(index, dst.length);
    super.getBytes(index, dst);
  }

  @Override
  public void getBytes(int index, byte[] dst, int offset, int length) {
    onRead(index, length);
    super.getBytes(index, dst, offset, length);
  }

  @Override
  public void getBytes(int index, ByteBuffer dstBuffer, int dstOffset, int length) {
    onRead(index, length);
    super.getBytes(index, dstBuffer, dstOffset, length);
  }

  @Override
  public String getStringAscii(int index, int length) {
    onRead(index, Integer.BYTES + length);
    return super.getStringAscii(index, length);
  }

  @Override
  public int getStringAscii(int index, int length, Appendable appendable) {
    onRead(index, Integer.BYTES + length);
    return super.getStringAscii(index, length, appendable);
  }

  @Override
  public String getStringUtf8(int index, int length) {
    onRead(index, Integer.BYTES + length);
    return super.getStringUtf8(index, length);
  }

  @Override
  public String getStringWithoutLengthAscii(int index, int length) {
    onRead(index, length);
    return super.getStringWithoutLengthAscii(index, length);
  }

  @Override
  public int getStringWithoutLengthAscii(int index, int length, Appendable appendable) {
    onRead(index, length);
    return super.getStringWithoutLengthAscii(index, length, appendable);
  }

  @Override
  public String getStringWithoutLengthUtf8(int index, int length) {
    onRead(index, length);
    return super.getStringWithoutLengthUtf8(index, length);
  }

  @Override
  public String getStringAscii(int index) {
    onRead(index, Integer.BYTES);
    return super.getStringAscii(index);
  }

  @Override
  public String getStringAscii(int index, ByteOrder byteOrder) {
    onRead(index, Integer.BYTES);
    return super.getStringAscii(index, byteOrder);
  }

  @Override
  public int getStringAscii(int index, Appendable appendable) {
    onRead(index, Integer.BYTES);
    return super.getStringAscii(index, appendable);
  }

  @Override
  public int getStringAscii(int index, Appendable appendable, ByteOrder byteOrder) {
    onRead(index, Integer.BYTES);
    return super.getStringAscii(index, appendable, byteOrder);
  }

  @Override
  public String getStringUtf8(int index) {
    onRead(index, Integer.BYTES);
    return super.getStringUtf8(index);
  }

  @Override
  public String getStringUtf8(int index, ByteOrder byteOrder) {
    onRead(index, Integer.BYTES);
    return super.getStringUtf8(index, byteOrder);
  }
}
