package io.hotpair.engine.internal.wire;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;

/** Truncates strings so that their frames fit in one datagram. */
final class Texts {
  private Texts() {}

  /** Returns the longest prefix of the text that takes at most {@code maxBytes} bytes in UTF-8. */
  static String cut(String text, int maxBytes) {
    if (length(text) <= maxBytes) {
      return text;
    }
    CharBuffer characters = CharBuffer.wrap(text);
    StandardCharsets.UTF_8
        .newEncoder()
        .onMalformedInput(CodingErrorAction.REPLACE)
        .encode(characters, ByteBuffer.allocate(Math.max(0, maxBytes)), true);
    return text.substring(0, characters.position());
  }

  static int length(String text) {
    return text.getBytes(StandardCharsets.UTF_8).length;
  }
}
