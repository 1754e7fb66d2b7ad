package io.hotpair.engine.operator.inspect;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.command.OneLineErrors;
import io.hotpair.engine.replay.JournalMaker;
import io.hotpair.testing.TestFiles;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine;

/** The exit code and output of one run of {@code hotpair journal}. */
record ToolRun(int exitCode, String out, String err) {
  static ToolRun of(Object... arguments) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    CommandLine command = new CommandLine(new JournalCommand());
    command.setCaseInsensitiveEnumValuesAllowed(true);
    command.setParameterExceptionHandler(OneLineErrors::onWrongParameter);
    command.setOut(new PrintWriter(out));
    command.setErr(new PrintWriter(err));
    String[] texts = Stream.of(arguments).map(Object::toString).toArray(String[]::new);
    int exitCode = command.execute(texts);
    command.getOut().flush();
    command.getErr().flush();
    return new ToolRun(exitCode, out.toString(), err.toString());
  }

  /** Runs a command that must succeed, and returns its output. */
  static String fine(Object... arguments) {
    ToolRun run = of(arguments);
    assertEquals(0, run.exitCode, run.err + run.out);
    assertEquals("", run.err);
    return run.out;
  }

  /** Runs a command that must fail with a one-line error that contains all the given parts. */
  static void failing(int exitCode, List<String> parts, Object... arguments) {
    ToolRun run = of(arguments);
    assertEquals(exitCode, run.exitCode, run.err + run.out);
    assertEquals(1, run.err.lines().count(), run.err);
    for (String part : parts) {
      assertTrue(run.err.contains(part), run.err);
    }
  }

  List<String> lines() {
    return out.lines().toList();
  }

  /** Flips a bit in the payload of a record that {@link JournalMaker} wrote. */
  static void damage(Path directory, long sequence) throws IOException {
    byte[] mark =
        ByteBuffer.allocate(Long.BYTES)
            .order(ByteOrder.LITTLE_ENDIAN)
            .putLong(JournalMaker.START_NS + sequence * JournalMaker.STEP_NS)
            .array();
    for (Path file :
        TestFiles.walk(directory).filter(f -> f.toString().endsWith(".cq4")).toList()) {
      byte[] bytes = Files.readAllBytes(file);
      int at = indexOf(bytes, mark);
      if (at >= 0) {
        bytes[at + 3 * Long.BYTES + Integer.BYTES] ^= 4;
        Files.write(file, bytes);
        return;
      }
    }
    throw new AssertionError("no record " + sequence);
  }

  private static int indexOf(byte[] bytes, byte[] mark) {
    return new String(bytes, ISO_8859_1).indexOf(new String(mark, ISO_8859_1));
  }
}
