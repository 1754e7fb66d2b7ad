package io.hotpair.engine.process.loading;

import static io.hotpair.testing.TextAssertions.assertContains;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.internal.text.ServiceCodec;
import io.hotpair.engine.process.JsonReader;
import io.hotpair.engine.process.standalone.Effects;
import io.hotpair.engine.service.MessageDescriber;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GuardedCodecTest {
  private final ServiceCodec codec = new GuardedCodec(Echo::new);

  /** Takes an answer for its own description. Overwrites an operation, and then throws. */
  public static class Echo implements MessageDescriber {
    @Override
    public void describeOperation(DirectBuffer buffer, int offset, int length, StringBuilder json) {
      json.append("{\"half\":");
      buffer.byteArray()[offset] = 0;
      throw new NoClassDefFoundError("Gone");
    }

    @Override
    public void describeAnswer(DirectBuffer buffer, int offset, int length, StringBuilder json) {
      json.append(buffer.getStringWithoutLengthUtf8(offset, length));
    }
  }

  /** A second describer. */
  public static final class Other extends Echo {}

  private static String describe(ServiceCodec codec, String answer) {
    return Effects.describe(answer.getBytes(UTF_8), codec);
  }

  @Test
  void shouldKeepEveryDigitOnOneLine() {
    assertEquals(
        "{\"id\":18446744073709551615,\"a b\":[1.10,-2e-3,true]}",
        describe(codec, "{\n \"id\": 18446744073709551615, \"a b\": [1.10, -2e-3, true]\n}\n"));
  }

  @Test
  void shouldKeepTextAsText() {
    String text = "ä\"\n\233" + (char) 0x202e + "\\";
    String json = describe(codec, "{\"t\":" + MessageDescriber.quote(text) + "}");
    assertEquals("{\"t\":\"ä\\\"\\u000a\\u009b\\u202e\\\\\"}", json);
    assertEquals(Map.of("t", text), JsonReader.object(json));
  }

  @Test
  void shouldEscapeTheControlCharactersThatADescriberHasLeftInAString() {
    assertEquals("{\"symbol\":\"AB\\u0000\\u0009\"}", describe(codec, "{\"symbol\":\"AB\0\t\"}"));
  }

  @Test
  void shouldShowTheBytesInsteadOfBadJson() {
    for (String value : List.of("", "01", "+1", "1.", "1 2", "NaN", "\"", "1}{", "1,", "tr ue")) {
      String bad = "{\"a\":" + value + "}";
      assertEquals(
          Map.of(
              "hex",
              HexFormat.of().formatHex(bad.getBytes(UTF_8)),
              "describerError",
              "java.lang.IllegalArgumentException: not one JSON object: " + bad),
          JsonReader.object(describe(codec, bad)));
    }
  }

  @Test
  void shouldShowTheOriginalBytesIfTheDescriberThrows() {
    StringBuilder json = new StringBuilder("before ");
    codec.describeOperation(new UnsafeBuffer(new byte[] {1, 2, 3}), 1, 1, json);
    assertEquals(
        "before {\"hex\":\"02\",\"describerError\":\"java.lang.NoClassDefFoundError: Gone\"}",
        json.toString());
  }

  @Test
  void shouldUseTheDescriberThatAJarDeclares(@TempDir Path directory) throws IOException {
    String echo = Echo.class.getName();
    assertEquals("{}", describeWith(directory, echo));
    assertEquals("{\"hex\":\"7b7d\"}", describeWith(directory));
    assertContains(describeWith(directory, "no.Such"), "7b7d", "no.Such");
    assertContains(describeWith(directory, echo, Other.class.getName()), "7b7d", "Keep only one");
  }

  private static String describeWith(Path directory, String... describers) throws IOException {
    Path jar = ServiceJar.naming(directory, MessageDescriber.class, describers);
    return describe(ServiceKind.of(Idle.class.getName(), jar.toString()).newCodec(), "{}");
  }
}
