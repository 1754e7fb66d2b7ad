package io.hotpair.engine.internal.watchdog;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.watchdog.ports.RegisterException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Pages of a register that have a correct checksum but cannot be decoded. */
class RegisterContentTest {
  @TempDir Path directory;

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    // name, page, offset, value
    "a negative length of the name,  0,  20, -1",
    "a huge length of the name,      0,  20, 2147483647",
    "a huge number of nodes,         0,  28, 2147483647",
    "a negative view version,        1,  20, -1",
    "a huge number of members,       2,  37, 2147483647",
    "a text that refers to itself,   1, 520, -9",
    "a text longer than the page,    2, 520, 30000"
  })
  void shouldNameTheRegisterAndTheRemedy(String name, int page, int offset, int value)
      throws IOException {
    assertRefused(page, changed -> changed.putInt(offset, value));
  }

  @ParameterizedTest
  @ValueSource(bytes = {-1, 4})
  void shouldRefuseAnUnknownPhaseOfASiteSwitch(byte phase) throws IOException {
    int fromEnd = Byte.BYTES + Integer.BYTES + Long.BYTES + Byte.BYTES;
    assertRefused(1, changed -> changed.put(RegisterLayout.end(changed) - fromEnd, phase));
  }

  private void assertRefused(int page, UnaryOperator<ByteBuffer> change) throws IOException {
    Path file = directory.resolve("register");
    RegisterFile.createTemporary(
        file,
        RegisterLayout.header("pair", new TreeSet<>(List.of(0, 1)), 7),
        RegisterSlot.ofNew(5));
    byte[] content = Files.readAllBytes(file);
    ByteBuffer changed =
        ByteBuffer.wrap(content)
            .slice(page * RegisterLayout.PAGE_LENGTH, RegisterLayout.PAGE_LENGTH)
            .order(ByteOrder.LITTLE_ENDIAN);
    RegisterLayout.seal(change.apply(changed).position(RegisterLayout.end(changed)));
    Files.write(file, content);

    String message =
        assertThrows(RegisterException.class, () -> RegisterFile.open(file)).getMessage();

    assertTrue(message.startsWith("REGISTER_CORRUPT: The register " + file), message);
    assertTrue(message.contains("empty hotpair.dir"), message);
  }
}
