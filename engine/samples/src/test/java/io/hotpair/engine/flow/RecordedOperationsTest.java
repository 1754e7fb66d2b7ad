package io.hotpair.engine.flow;

import static io.hotpair.testing.TextAssertions.assertFails;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.service.Sender;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.zip.GZIPOutputStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RecordedOperationsTest {
  private static final String MARKER = "\377\377\377\376";
  private static final String OPERATION = "\0\0\0\1x";

  @TempDir private Path directory;

  private Path write(String... operations) throws IOException {
    Path file = directory.resolve("operations");
    try (DataOutputStream out = new DataOutputStream(Files.newOutputStream(file))) {
      for (String operation : operations) {
        out.writeInt(operation.length());
        out.writeBytes(operation);
      }
    }
    return file;
  }

  @Test
  void shouldRepeatAFileEndlessly() throws IOException {
    String longer = "x".repeat(300);
    try (OperationSource source =
        FlowSources.open(FlowKind.RECORDED, Optional.of(write("ab", longer)), 0, 5)) {
      assertEquals(300, source.longest());
      UnsafeBuffer buffer = new UnsafeBuffer(new byte[301]);
      for (String expected : new String[] {"ab", longer, "ab", longer, "ab"}) {
        int length = source.next(buffer, 1);
        assertEquals(expected, buffer.getStringWithoutLengthAscii(1, length));
      }
      assertEquals(OperationSource.END, source.next(buffer, 1));
    }
  }

  @Test
  void shouldReportTheLocationOfAnErrorOnOpening() throws IOException {
    Path file = write("ab", "cd");
    byte[] bytes = Files.readAllBytes(file);
    assertRefused(file, Arrays.copyOf(bytes, 11), "byte offset 6: the file ends within");
    assertRefused(file, Arrays.copyOf(bytes, 8), "byte offset 6: the file ends within");
    bytes[6] = -1;
    assertRefused(file, bytes, "byte offset 6: an operation of -16777214 bytes");
    Arrays.fill(bytes, 6, 10, (byte) -1);
    assertRefused(file, bytes, "byte offset 6: an operation of -1 bytes");
    assertRefused(file, new byte[0], "has no operations");
    assertRefused(file, new byte[4], "byte offset 0: an operation of 0 bytes");
    Files.delete(file);
    assertTrue(refusal(Optional.of(file)).contains("no such file"));
    assertTrue(refusal(Optional.empty()).contains("--operations"));
  }

  @Test
  void shouldNameAPackedFileAndAText() throws IOException {
    Path file = write("ab");
    ByteArrayOutputStream packed = new ByteArrayOutputStream();
    try (OutputStream out = new GZIPOutputStream(packed)) {
      Files.copy(file, out);
    }
    assertRefused(file, packed.toByteArray(), "is packed with gzip; unpack it");
    for (Charset charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16)) {
      assertRefused(file, "buy,Zürich,5\r\n".getBytes(charset), "is text, but");
    }
  }

  @Test
  void shouldReadSendersAndStartEachPassAnonymously() throws IOException {
    Path file =
        Files.write(
            directory.resolve("named"),
            bytes(OPERATION + MARKER + "\3ops\2gw" + OPERATION + OPERATION));
    Sender ops = new Sender("ops", "gw");

    try (OperationSource source = FlowSources.open(FlowKind.RECORDED, Optional.of(file), 0, 5)) {
      assertEquals(List.of(Sender.ANONYMOUS, ops), source.senders());
      for (Sender expected : List.of(Sender.ANONYMOUS, ops, ops, Sender.ANONYMOUS, ops)) {
        assertEquals(1, source.next(new UnsafeBuffer(new byte[1]), 0));
        assertEquals(expected, source.sender());
      }
    }
  }

  @Test
  void shouldRefuseSendersThatAClusterWouldRefuse() throws IOException {
    Path file = directory.resolve("named");

    assertRefused(
        file,
        bytes(OPERATION + MARKER + "\3a b\0" + OPERATION),
        "byte offset 5: The sender's name 'a b'");
    assertRefused(
        file, bytes(MARKER + "\1a\0" + OPERATION + MARKER + "\1a\1k" + OPERATION), "only one key");
    assertRefused(file, bytes(OPERATION + MARKER + "\1a\0"), "the file ends within");
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.ISO_8859_1);
  }

  private static void assertRefused(Path file, byte[] content, String part) throws IOException {
    Files.write(file, content);
    String message = refusal(Optional.of(file));
    assertTrue(message.startsWith(file.toString()) && message.contains(part), message);
  }

  private static String refusal(Optional<Path> file) {
    return assertFails(FlowException.class, () -> FlowSources.check(FlowKind.RECORDED, file));
  }
}
