package io.hotpair.fix;

import java.nio.charset.StandardCharsets;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Converts between FIX bytes and text with | as the delimiter. */
final class FixText {
  private FixText() {}

  static UnsafeBuffer bytes(String text) {
    return new UnsafeBuffer(text.replace('|', '\1').getBytes(StandardCharsets.ISO_8859_1));
  }

  static String text(DirectBuffer buffer, int length) {
    byte[] bytes = new byte[length];
    buffer.getBytes(0, bytes);
    return new String(bytes, StandardCharsets.ISO_8859_1).replace('\1', '|');
  }

  /** Adds BeginString, BodyLength and CheckSum to a body. */
  static byte[] framed(String body) {
    String text = ("8=FIX.4.4|9=" + body.length() + "|" + body).replace('|', '\1');
    int sum = 1000 + (text.chars().sum() & 0xff);
    return bytes(text + "10=" + Integer.toString(sum).substring(1) + '|').byteArray();
  }

  /** Returns the part of a message body that the gateway forwards. */
  static String filtered(String body) {
    MessageFilter filter = new MessageFilter();
    return text(filter.result(), filter.filter(bytes(body), 0, body.length()));
  }
}
