package io.hotpair.engine.operator.inspect;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hotpair.engine.replay.JournalReplay;
import io.hotpair.engine.report.Json;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The three alternative options that specify the query for {@code journal replay}. */
final class QueryOption {
  @Option(
      names = "--query",
      paramLabel = "TEXT",
      description =
          "Pass this text (UTF-8) to the service's onQuery after the last record, and print the"
              + " response. The replay starts from the newest suitable snapshot, if there is one.")
  private String text;

  @Option(
      names = "--query-hex",
      paramLabel = "HEX",
      description = "Like --query, with the bytes in hexadecimal.")
  private String hex;

  @Option(
      names = "--query-file",
      paramLabel = "FILE",
      description = "Like --query, with the bytes of a file.")
  private Path file;

  /** The response to a query. */
  static final class Response {
    private final byte[] bytes;

    Response(byte[] bytes) {
      this.bytes = bytes;
    }

    /** Prints the response as text if it is text, otherwise in hexadecimal. */
    void print(Lines lines) {
      lines.print(text().map(text -> "response: " + text).orElse("response (hex): " + hex()));
    }

    void addTo(Json summary) {
      summary.put("responseHex", hex());
      text().ifPresent(text -> summary.put("responseText", text));
    }

    private String hex() {
      return HexFormat.of().formatHex(bytes);
    }

    /**
     * Returns the response as text, or an empty result if it is binary. A response with control
     * characters counts as binary, because a terminal could interpret them as commands.
     */
    private Optional<String> text() {
      try {
        return Optional.of(UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString())
            .filter(text -> text.chars().noneMatch(Response::isControl));
      } catch (CharacterCodingException e) {
        return Optional.empty();
      }
    }

    private static boolean isControl(int character) {
      return Character.isISOControl(character) && character != '\n' && character != '\t';
    }
  }

  /**
   * Returns the query's bytes. Call this before the replay, so that an invalid option fails early.
   */
  byte[] read() {
    if (text != null) {
      return text.getBytes(UTF_8);
    }
    if (hex != null) {
      try {
        return HexFormat.of().parseHex(hex.replaceAll("^0[xX]|[\\s:]", ""));
      } catch (IllegalArgumentException e) {
        throw new IllegalArgumentException(
            "--query-hex needs two hexadecimal digits for each byte, such as 01ff", e);
      }
    }
    try {
      return Files.readAllBytes(file);
    } catch (IOException e) {
      throw new IllegalArgumentException("--query-file " + file + " cannot be read: " + e, e);
    }
  }

  static Response ask(JournalReplay replay, byte[] query) {
    try {
      return new Response(replay.query(query));
    } catch (RuntimeException e) {
      throw new IllegalArgumentException(
          "the service's onQuery failed at sequence "
              + replay.sequence()
              + ": "
              + e
              + ". Check the query, and that the service implements onQuery",
          e);
    }
  }
}
