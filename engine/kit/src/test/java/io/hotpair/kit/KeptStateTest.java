package io.hotpair.kit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.engine.service.SnapshotInput;
import io.hotpair.engine.service.SnapshotOutput;
import java.util.BitSet;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class KeptStateTest {
  @Test
  void shouldFailATestOfAServiceThatKeepsItsStateInReadSnapshot() {
    try (TestPair pair = SteadyPair.of(Switches::new).start()) {
      assertEquals(1, pair.ask(new UnsafeBuffer(new byte[] {7})).getByte(0));
      assertEquals(0, pair.ask(new UnsafeBuffer(new byte[] {7})).getByte(0));

      String fault = assertThrows(AssertionError.class, pair::close).getMessage();
      assertTrue(fault.startsWith("readSnapshot does not replace the whole state"), fault);
    }
  }

  private static final class Switches implements ReplicatedService {
    private final BitSet on = new BitSet();

    @Override
    public int onOperation(Operation operation, MutableDirectBuffer answer) {
      on.flip(operation.buffer().getByte(operation.offset()));
      answer.putByte(0, (byte) on.cardinality());
      return 1;
    }

    @Override
    public void writeSnapshot(SnapshotOutput output) {
      on.stream().forEach(id -> output.frame(new UnsafeBuffer(new byte[] {(byte) id}), 0, 1));
    }

    @Override
    public void readSnapshot(SnapshotInput input) {
      while (input.poll((buffer, offset, length) -> on.set(buffer.getByte(offset)))) {
        // one frame for each switch that is on
      }
    }
  }
}
