package io.hotpair.fix;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.ReadableByteChannel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class FixFramesTest {
  private static final String FIRST = framed("35=0|34=1|");
  private static final String SECOND = framed("35=0|34=2|");

  private static String framed(String body) {
    String text = ("8=FIX.4.4|9=" + body.length() + "|" + body).replace('|', '\1');
    int sum = 1000 + (text.chars().sum() & 0xff);
    return text + "10=" + Integer.toString(sum).substring(1) + '\1';
  }

  /** Feeds a stream to the framer in chunks, and returns the messages found. */
  private static List<String> found(String stream, int piece) throws IOException {
    FixFrames frames = new FixFrames();
    List<String> found = new ArrayList<>();
    byte[] bytes = stream.getBytes(StandardCharsets.ISO_8859_1);
    for (int at = 0; at < bytes.length; at += piece) {
      int length = Math.min(piece, bytes.length - at);
      ReadableByteChannel channel =
          Channels.newChannel(new ByteArrayInputStream(bytes, at, length));
      for (int read = 0; read < length; ) {
        read += frames.read(channel);
        while (frames.hasNext()) {
          assertTrue(frames.isFix44());
          String text =
              frames.buffer().getStringWithoutLengthAscii(frames.offset(), frames.length());
          found.add(text.replace('\1', '|') + (frames.isCut() ? "..." : ""));
          frames.take();
        }
      }
    }
    return found;
  }

  @Test
  void shouldFindCompleteMessagesWithAnyFragmentation() throws IOException {
    for (int piece = 1; piece < 80; piece++) {
      assertEquals(List.of("35=0|34=1|", "35=0|34=2|"), found(FIRST + SECOND, piece));
    }
  }

  @Test
  void shouldSkipWhatIsGarbledUpToTheNextMessage() throws IOException {
    List<String> second = List.of("35=0|34=2|");
    assertEquals(second, found("noise" + SECOND, 7));
    assertEquals(second, found(FIRST.replace("34=1", "34=7") + SECOND, 7));
    assertEquals(second, found(FIRST.replace("\0019=10", "\0019=16000000") + SECOND, 7));
    assertEquals(second, found(FIRST.replace("\0019=10", "\0019=4") + SECOND, 7));
    assertEquals(second, found(FIRST.replace("\0019=10", "\0019=") + SECOND, 7));
    assertEquals(second, found(FIRST.replace("FIX.4.4", "FIX.4.2") + SECOND, 7));
    assertEquals(second, found(FIRST.substring(0, 20) + SECOND, 7));
    assertEquals(second, found("8=FIX.4.4\1".repeat(20_000) + SECOND, 5000));
  }

  @Test
  void shouldLookAtEachDigitOfTheChecksum() throws IOException {
    for (int fromEnd = 2; fromEnd <= 4; fromEnd++) {
      StringBuilder wrong = new StringBuilder(FIRST);
      int at = wrong.length() - fromEnd;
      wrong.setCharAt(at, wrong.charAt(at) == '0' ? '1' : '0');
      assertEquals(List.of("35=0|34=2|"), found(wrong + SECOND, 7));
    }
  }

  @Test
  void shouldNotLookForMessagesInsideOneWithAWrongChecksum() throws IOException {
    String outer = framed("35=0|34=7|96=" + FIRST).replace("34=7", "34=8");
    assertEquals(List.of("35=0|34=2|"), found(outer + SECOND, 7));
  }

  @Test
  void shouldNotWaitForEverForALengthThatIsTooLong() throws IOException {
    String wrong = FIRST.replace("\0019=10", "\0019=60");
    assertEquals(List.of("35=0|34=2|", "35=0|34=2|"), found(wrong + SECOND + SECOND, 7));
  }

  @Test
  void shouldSkipNoByteBetweenCompleteMessages() throws IOException {
    FixFrames frames = new FixFrames();
    byte[] bytes = (FIRST + SECOND).getBytes(StandardCharsets.ISO_8859_1);
    frames.read(Channels.newChannel(new ByteArrayInputStream(bytes)));
    assertTrue(frames.hasNext());
    frames.take();
    assertTrue(frames.hasNext());
    assertFalse(frames.hasSkippedBytes());
  }

  @Test
  void shouldReadOnlyTheStartOfAMessageAboveTheLimit() throws IOException {
    String start = "35=D|110=1|58=";
    String text = start + "x".repeat(FixFrames.MAX_BODY_LENGTH - start.length() - 1);
    int almostAll = "8=FIX.4.4|9=16385|".length() + FixFrames.MAX_BODY_LENGTH - 2;
    for (int piece : new int[] {5000, almostAll}) {
      assertEquals(List.of(text + "|", "35=0|34=2|"), found(framed(text + "|") + SECOND, piece));
      assertEquals(
          List.of(text + "y...", "35=0|34=2|"), found(framed(text + "y|") + SECOND, piece));
    }
  }
}
