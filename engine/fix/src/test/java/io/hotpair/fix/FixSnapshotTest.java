package io.hotpair.fix;

import static io.hotpair.testing.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.hotpair.fix.FixOperation.Kind;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FixSnapshotTest {
  @ParameterizedTest
  @ValueSource(ints = {2, 4, 5, 6, 7})
  void shouldReplaceTheWholeStateOfAServiceInUse(int version) {
    FixServiceDriver served = FixServiceDriver.ready(version);
    FixServiceDriver used = served.afterLosing(served);
    served.policy = new SessionPolicy(false, true, 120);
    LogonAnswer alice = served.logOn("ALICE", Kind.LOGON, 1);
    served.say(alice, "ALICE", 'D', 2, "11=a|55=5|54=1|38=1|40=2|44=10|60=x|");

    assertEquals(served.snapshotHash(), served.restoredInto(used, frame -> {}).snapshotHash());
  }

  @ParameterizedTest
  @CsvSource({
    "15, 0, no trading days",
    "12, -1, recovery has no state",
    "12, 3, recovery has no state",
    "11, -1, recovery has no state"
  })
  void shouldRefuseADamagedSession(int fieldFromEnd, long value, String cause) {
    FixServiceDriver served = FixServiceDriver.ready(7);
    served.logOn("ALICE", Kind.LOGON, 1);
    Consumer<byte[]> damage =
        frame -> {
          if (new String(frame, StandardCharsets.ISO_8859_1).contains("ALICE")) {
            new UnsafeBuffer(frame).putLong(frame.length - fieldFromEnd * Long.BYTES, value);
          }
        };

    RuntimeException refusal =
        assertThrows(
            RuntimeException.class, () -> served.restoredInto(FixServiceDriver.ready(), damage));
    assertContains(refusal.getMessage(), cause);
  }
}
