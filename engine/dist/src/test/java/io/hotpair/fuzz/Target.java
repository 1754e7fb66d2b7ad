package io.hotpair.fuzz;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;

/**
 * One decoder under fuzzing.
 *
 * @param seeds valid inputs from which the fuzzer starts; the decoder must accept each of them.
 */
public record Target(String name, Decoder decoder, List<byte[]> seeds) {
  /** Runs product code on one input. Anything that it throws is a finding. */
  @FunctionalInterface
  public interface Decoder {
    /** Returns true if the product accepted the input, and false if it rejected it properly. */
    boolean accepts(byte[] input) throws Exception;
  }

  /** Reads a file as the product does. */
  @FunctionalInterface
  public interface FileReader {
    void read(Path file) throws Exception;
  }

  /** A target whose input is the content of a file; see {@link #reads}. */
  public static Target ofFile(
      String name, Class<? extends Exception> rejection, FileReader reader, List<byte[]> seeds) {
    return new Target(name, input -> reads(write(name, input), rejection, reader), seeds);
  }

  /**
   * Returns whether the reader accepts the file. A proper rejection has exactly the given type, so
   * that a NumberFormatException does not pass as an IllegalArgumentException, and names the file.
   */
  public static boolean reads(Path file, Class<? extends Exception> rejection, FileReader reader)
      throws Exception {
    try {
      reader.read(file);
      return true;
    } catch (Exception e) {
      if (e.getClass() == rejection && String.valueOf(e.getMessage()).contains(file.toString())) {
        return false;
      }
      throw e;
    }
  }

  /** Writes a file into the fuzzer's working directory, with the permissions of a key file. */
  public static Path write(String name, byte[] content) throws IOException {
    Path file = Files.write(Path.of(name), content);
    return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
  }

  /** Encodes text seeds as UTF-8. */
  public static List<byte[]> texts(String... texts) {
    return Stream.of(texts).map(text -> text.getBytes(StandardCharsets.UTF_8)).toList();
  }

  /** Copies a range, so that a decoder which reads past the range fails a bounds check. */
  public static byte[] copy(DirectBuffer buffer, int offset, int length) {
    byte[] bytes = new byte[length];
    buffer.getBytes(offset, bytes);
    return bytes;
  }

  /** Packs several messages into one input, each with a length prefix. */
  public static byte[] join(List<byte[]> messages) {
    ByteBuffer input =
        ByteBuffer.allocate(messages.stream().mapToInt(each -> Short.BYTES + each.length).sum());
    messages.forEach(each -> input.putShort((short) each.length).put(each));
    return input.array();
  }

  /** The inverse of {@link #join}, for any input. */
  public static List<byte[]> split(byte[] input) {
    List<byte[]> messages = new ArrayList<>();
    ByteBuffer rest = ByteBuffer.wrap(input);
    while (rest.remaining() >= Short.BYTES) {
      byte[] message = new byte[Math.min(rest.getChar(), rest.remaining())];
      rest.get(message);
      messages.add(message);
    }
    return messages;
  }
}
