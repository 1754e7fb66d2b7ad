package io.hotpair.engine.process.standalone;

import io.hotpair.engine.internal.text.ServiceCodec;
import io.hotpair.engine.kernel.state.AnswerOutput;
import io.hotpair.engine.kernel.state.Session;
import io.hotpair.journal.record.OutputRecord;
import java.util.Arrays;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Records the answer and the outputs of one service call, for comparison with another run or build.
 * Recording does not allocate. Not thread-safe.
 *
 * <p>Each output is stored as its destination, its length and its bytes. A negative destination
 * identifies a stream. Any other destination identifies an owner.
 */
public final class Effects implements AnswerOutput {
  private static final int HEADER = Long.BYTES + Integer.BYTES;

  private final ExpandableArrayBuffer answer = new ExpandableArrayBuffer();
  private final ExpandableArrayBuffer outputs = new ExpandableArrayBuffer();
  private int answerLength;
  private int outputsLength;

  /** Discards the recorded answer and outputs. Call this before each service call. */
  public void clear() {
    answerLength = 0;
    outputsLength = 0;
  }

  @Override
  public void onAnswer(
      Session session, long clientSequence, long sequence, DirectBuffer buffer, int length) {
    answer.putBytes(0, buffer, 0, length);
    answerLength = length;
  }

  @Override
  public void onOutput(OutputRecord output) {
    outputs.putLong(outputsLength, output.stream());
    outputs.putInt(outputsLength + Long.BYTES, output.length());
    outputs.putBytes(outputsLength + HEADER, output.buffer(), output.offset(), output.length());
    outputsLength += HEADER + output.length();
  }

  /** Returns a copy of the answer, or an empty array if there was no answer. */
  public byte[] answer() {
    return Arrays.copyOf(answer.byteArray(), answerLength);
  }

  /** Returns a copy of all outputs, concatenated. */
  public byte[] outputs() {
    return Arrays.copyOf(outputs.byteArray(), outputsLength);
  }

  /** Returns whether both instances recorded the same answer and the same outputs. */
  public boolean isSameAs(Effects other) {
    return Arrays.equals(
            answer.byteArray(), 0, answerLength, other.answer.byteArray(), 0, other.answerLength)
        && Arrays.equals(
            outputs.byteArray(),
            0,
            outputsLength,
            other.outputs.byteArray(),
            0,
            other.outputsLength);
  }

  /** Formats an answer as text. */
  public static String describe(byte[] answer, ServiceCodec codec) {
    StringBuilder text = new StringBuilder();
    codec.describeAnswer(new UnsafeBuffer(answer), 0, answer.length, text);
    return text.toString();
  }

  /**
   * Compares two results of {@link #outputs}, and finds the first output that differs. Returns that
   * output from each result, as text. The text is "none" for a result that has fewer outputs.
   */
  public static String[] firstDifferentOutput(byte[] one, byte[] other, ServiceCodec codec) {
    int at = 0;
    while (at < one.length && at < other.length) {
      int end = endOf(one, at);
      if (end != endOf(other, at) || !Arrays.equals(one, at, end, other, at, end)) {
        break;
      }
      at = end;
    }
    return new String[] {text(one, at, codec), text(other, at, codec)};
  }

  private static int endOf(byte[] outputs, int at) {
    return at + HEADER + new UnsafeBuffer(outputs).getInt(at + Long.BYTES);
  }

  private static String text(byte[] outputs, int at, ServiceCodec codec) {
    if (at == outputs.length) {
      return "none";
    }
    long to = new UnsafeBuffer(outputs).getLong(at);
    StringBuilder text = new StringBuilder(to < 0 ? "stream " + -to : "owner " + to).append(' ');
    int length = endOf(outputs, at) - at - HEADER;
    codec.describeOutput(new UnsafeBuffer(outputs), at + HEADER, length, text);
    return text.toString();
  }
}
