package io.hotpair.engine.flow;

import static io.hotpair.testing.TextAssertions.assertFails;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RecordedOperationsTest {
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

  private static void assertRefused(Path file, byte[] content, String part) throws IOException {
    Files.write(file, content);
    String message = refusal(Optional.of(file));
    assertTrue(message.startsWith(file.toString()) && message.contains(part), message);
  }

  private static String refusal(Optional<Path> file) {
    return assertFails(FlowException.class, () -> FlowSources.check(FlowKind.RECORDED, file));
  }
}
