package io.hotpair.kit;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.engine.service.SnapshotInput;
import io.hotpair.engine.service.SnapshotOutput;
import org.agrona.MutableDirectBuffer;
import org.junit.jupiter.api.Test;

class SingletonInTestPairTest {
  private static final class Idle implements ReplicatedService {
    @Override
    public int onOperation(Operation operation, MutableDirectBuffer answer) {
      return 0;
    }

    @Override
    public void writeSnapshot(SnapshotOutput output) {}

    @Override
    public void readSnapshot(SnapshotInput input) {}
  }

  @Test
  void shouldRefuseASupplierThatReturnsTheSameInstance() {
    ReplicatedService bean = new Idle();
    String message =
        assertThrows(IllegalStateException.class, () -> TestPair.of(() -> bean).start())
            .getMessage();
    assertTrue(message.contains("the same instance"), message);
  }
}
