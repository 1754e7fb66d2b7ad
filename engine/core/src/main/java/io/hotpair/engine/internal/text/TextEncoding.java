package io.hotpair.engine.internal.text;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Normalizes text files to plain UTF-8. Accepts UTF-16, and UTF-8 with a byte-order mark as written
 * by Windows programs and spreadsheets.
 */
public final class TextEncoding {
  private static final int LOOK_LENGTH = 4;
  private static final int UTF_8_MARK_LENGTH = 3;
  private static final int UTF_16_MARK_LENGTH = 2;
  private static final Pattern INVISIBLE = Pattern.compile("[\\p{C}\\p{Z}&&[^ ]]");

  private TextEncoding() {}

  /** Prepares input for an error message: invisible characters are shown as their code points. */
  public static String visible(String text) {
    return INVISIBLE
        .matcher(text)
        .replaceAll(found -> String.format(Locale.ROOT, "<U+%04X>", found.group().codePointAt(0)));
  }

  /**
   * Returns the content with any byte-order mark removed and UTF-16 converted to UTF-8. Other
   * content is passed through without validation.
   *
   * @throws IOException if the content cannot be read
   */
  public static InputStream utf8(InputStream content) throws IOException {
    InputStream stream = new BufferedInputStream(content);
    stream.mark(LOOK_LENGTH);
    byte[] start = new byte[LOOK_LENGTH];
    int length = stream.readNBytes(start, 0, LOOK_LENGTH);
    stream.reset();
    if (length >= UTF_8_MARK_LENGTH && startsWith(start, 0xEF, 0xBB, 0xBF)) {
      stream.skipNBytes(UTF_8_MARK_LENGTH);
      return stream;
    }
    boolean isMarked =
        length >= UTF_16_MARK_LENGTH
            && (startsWith(start, 0xFF, 0xFE) || startsWith(start, 0xFE, 0xFF));
    if (isMarked) {
      return new Utf8Stream(stream, StandardCharsets.UTF_16);
    }
    if (length < LOOK_LENGTH) {
      return stream;
    }
    // Hotpair's input files start with two ASCII characters, whose zero bytes reveal UTF-16 without
    // a mark.
    if (start[0] > 0 && start[1] == 0 && start[2] > 0 && start[3] == 0) {
      return new Utf8Stream(stream, StandardCharsets.UTF_16LE);
    }
    return start[0] == 0 && start[1] > 0 && start[2] == 0 && start[3] > 0
        ? new Utf8Stream(stream, StandardCharsets.UTF_16BE)
        : stream;
  }

  private static boolean startsWith(byte[] start, int... bytes) {
    for (int i = 0; i < bytes.length; i++) {
      if (start[i] != (byte) bytes[i]) {
        return false;
      }
    }
    return true;
  }

  private static final class Utf8Stream extends InputStream {
    private final Reader reader;
    private final char[] chars = new char[8192];
    private byte[] bytes = {};
    private int position;

    private Utf8Stream(InputStream stream, Charset charset) {
      reader = new InputStreamReader(stream, charset.newDecoder());
    }

    @Override
    public int read() throws IOException {
      return position < bytes.length || fill() ? bytes[position++] & 0xFF : -1;
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
      if (length == 0) {
        return 0;
      }
      if (position == bytes.length && !fill()) {
        return -1;
      }
      int part = Math.min(length, bytes.length - position);
      System.arraycopy(bytes, position, into, offset, part);
      position += part;
      return part;
    }

    @Override
    public void close() throws IOException {
      reader.close();
    }

    private boolean fill() throws IOException {
      int length = reader.read(chars, 0, chars.length - 1);
      if (length < 0) {
        return false;
      }
      if (Character.isHighSurrogate(chars[length - 1])) {
        length += Math.max(0, reader.read(chars, length, 1));
      }
      bytes = new String(chars, 0, length).getBytes(StandardCharsets.UTF_8);
      position = 0;
      return true;
    }
  }
}
