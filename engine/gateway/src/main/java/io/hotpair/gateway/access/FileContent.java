package io.hotpair.gateway.access;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The result of reading a file once. Results are compared by content, because a modification time
 * can miss a rename or a changed symbolic link.
 *
 * @param failure why the file could not be read, or null
 */
public record FileContent(Path path, ByteBuffer content, @Nullable String failure) {
  /** Reads a file. A failure is thrown when the content is used. */
  public static FileContent of(Path path) {
    try {
      return new FileContent(path, ByteBuffer.wrap(Files.readAllBytes(path)), null);
    } catch (NoSuchFileException e) {
      return failed(path, "there is no such file");
    } catch (AccessDeniedException e) {
      return failed(path, "this user may not read it");
    } catch (IOException e) {
      return failed(path, String.valueOf(e.getMessage()));
    }
  }

  private static FileContent failed(Path path, String why) {
    return new FileContent(path, ByteBuffer.allocate(0), why);
  }

  byte[] bytes() throws IOException {
    if (failure != null) {
      throw new IOException(path + " cannot be read: " + failure);
    }
    byte[] bytes = new byte[content.limit()];
    content.get(0, bytes);
    return bytes;
  }

  /** Returns the text without byte order marks. Unmarked text that is not UTF-8 is Latin-1. */
  public String text() throws IOException {
    String text = new String(bytes(), charset());
    boolean isLatin1 = text.contains("\uFFFD") && !text.startsWith("\uFEFF");
    return isLatin1 ? new String(bytes(), StandardCharsets.ISO_8859_1) : text.replace("\uFEFF", "");
  }

  /** Recognizes UTF-16 by its byte order mark, or by the zero byte of an ASCII character. */
  public Charset charset() {
    int start = content.limit() < Character.BYTES ? -1 : content.getChar(0);
    if (start == 0xFFFE || (start & 0x00FF) == 0) {
      return StandardCharsets.UTF_16LE;
    }
    return start == 0xFEFF || (start & 0xFF00) == 0
        ? StandardCharsets.UTF_16BE
        : StandardCharsets.UTF_8;
  }
}
