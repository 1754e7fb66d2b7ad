package io.hotpair.engine.process.loading;

import io.hotpair.engine.internal.text.JsonText;
import io.hotpair.engine.internal.text.ServiceCodec;
import io.hotpair.engine.process.JsonReader;
import io.hotpair.engine.service.MessageDescriber;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Runs a user's describer. If the describer fails, the message is shown in hex, with the error. */
final class GuardedCodec implements ServiceCodec {
  private static final Pattern NUMBER =
      Pattern.compile("-?(0|[1-9]\\d*)(\\.\\d+)?([eE][+-]?\\d+)?");

  private MessageDescriber describer;
  private Throwable loadFailure;

  private interface Call {
    void describe(
        MessageDescriber describer,
        DirectBuffer buffer,
        int offset,
        int length,
        StringBuilder json);
  }

  GuardedCodec(Supplier<MessageDescriber> loader) {
    try {
      describer = loader.get();
    } catch (RuntimeException e) {
      loadFailure = e;
    }
  }

  @Override
  public void describeOperation(DirectBuffer buffer, int offset, int length, StringBuilder json) {
    json.append(describe(MessageDescriber::describeOperation, buffer, offset, length));
  }

  @Override
  public void describeAnswer(DirectBuffer buffer, int offset, int length, StringBuilder json) {
    json.append(describe(MessageDescriber::describeAnswer, buffer, offset, length));
  }

  @Override
  public void describeOutput(DirectBuffer buffer, int offset, int length, StringBuilder json) {
    json.append(describe(MessageDescriber::describeOutput, buffer, offset, length));
  }

  private String describe(Call call, DirectBuffer buffer, int offset, int length) {
    if (loadFailure != null) {
      return inHex(buffer, offset, length, loadFailure.getMessage());
    }
    // With a copy, the describer can neither change the message nor read its neighbours.
    byte[] copy = new byte[length];
    buffer.getBytes(offset, copy);
    try {
      StringBuilder text = new StringBuilder();
      call.describe(describer, new UnsafeBuffer(copy), 0, length, text);
      return checkedLine(text);
    } catch (Throwable e) { // includes a missing class, and an array sized by a garbled length
      return inHex(buffer, offset, length, e.toString());
    }
  }

  private static String inHex(DirectBuffer buffer, int offset, int length, String error) {
    String hex = HexCodec.hex(buffer, offset, length);
    return "{\"hex\":\"" + hex + "\",\"describerError\":" + JsonText.of(error) + "}";
  }

  /**
   * Returns a JSON object as one printable line, or throws. Numbers keep their digits, because a
   * price or an unsigned id need not fit a double or a long. The parser sees a 0 in their place.
   */
  private static String checkedLine(CharSequence text) {
    StringBuilder line = new StringBuilder();
    StringBuilder parsed = new StringBuilder();
    Matcher number = NUMBER.matcher(text);
    boolean isInString = false;
    boolean isEscaped = false;
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (isInString) {
        JsonText.appendVisible(line, c);
        parsed.append(c);
        isInString = isEscaped || c != '"';
        isEscaped = !isEscaped && c == '\\';
      } else if (number.region(i, text.length()).lookingAt()) {
        line.append(number.group());
        parsed.append(" 0 ");
        i = number.end() - 1;
      } else {
        line.append(c > ' ' ? String.valueOf(c) : "");
        parsed.append(c);
        isInString = c == '"';
      }
    }
    try {
      JsonReader.object(parsed.toString());
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException("not one JSON object: " + text, e);
    }
    return line.toString();
  }
}
