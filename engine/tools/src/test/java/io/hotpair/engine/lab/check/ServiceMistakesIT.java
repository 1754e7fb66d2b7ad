package io.hotpair.engine.lab.check;

import static io.hotpair.testing.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.flow.FlowKind;
import io.hotpair.engine.flow.FlowSources;
import io.hotpair.engine.flow.OperationSource;
import io.hotpair.engine.lab.check.PlantedService.Mistake;
import io.hotpair.engine.process.loading.ServiceKind;
import java.io.DataOutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The check names the mistakes that a node survives, and that no run's difference shows. */
class ServiceMistakesIT {
  @TempDir private Path directory;

  @SuppressWarnings("EnumOrdinal") // the planted service reads the mistake by its ordinal
  private String check(Mistake mistake, int length, boolean isPassing) throws Exception {
    Path file = directory.resolve("operations");
    try (DataOutputStream out = new DataOutputStream(Files.newOutputStream(file))) {
      for (Mistake each : new Mistake[] {Mistake.NONE, mistake}) {
        out.writeInt(length);
        out.writeByte(each.ordinal());
        out.write(new byte[length - 1]);
      }
    }
    StringWriter text = new StringWriter();
    try (OperationSource source = FlowSources.open(FlowKind.RECORDED, Optional.of(file), 0, 2)) {
      ServiceKind service = ServiceKind.of(PlantedService.class.getName(), "");
      boolean hasPassed =
          DeterminismCheck.run(service, "", source, Optional.empty(), false, new PrintWriter(text));
      assertEquals(isPassing, hasPassed, text::toString);
    }
    return text.toString();
  }

  @Test
  void shouldNameAReadBeyondTheOperation() throws Exception {
    assertContains(
        check(Mistake.LONG_READ, 4, false),
        "MISTAKE\n  at operation 2 ",
        "reads 8 bytes at position 0 of its operation, which has only 4 bytes",
        "PlantedService.onOperation(PlantedService.java:",
        "check length() first");
  }

  @Test
  void shouldOnlyWarnIfNoOperationOfTheFileIsShort() throws Exception {
    assertContains(
        check(Mistake.LONG_READ, Long.BYTES, true),
        "WARNING\n  at operation 2 ",
        "reads 8 bytes at position 0 of its operation");
  }

  @Test
  void shouldNameANegativeLength() throws Exception {
    assertContains(
        check(Mistake.NEGATIVE_LENGTH, 1, false),
        "MISTAKE\n  at operation 2 ",
        "returns -1 as the length of an answer",
        "or 0 for an empty answer",
        "without a digest()");
  }
}
