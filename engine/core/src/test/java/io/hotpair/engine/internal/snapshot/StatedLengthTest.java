package io.hotpair.engine.internal.snapshot;

import static io.hotpair.testing.TextAssertions.assertFails;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.kernel.model.Capacities;
import io.hotpair.engine.kernel.model.Capacity;
import io.hotpair.engine.kernel.state.AnswerOutput;
import io.hotpair.engine.kernel.state.ReplicatedState;
import io.hotpair.engine.kernel.state.SnapshotException;
import io.hotpair.engine.kernel.state.sbe.MessageHeaderEncoder;
import io.hotpair.engine.kernel.state.sbe.SessionStateEncoder;
import io.hotpair.engine.kernel.state.sbe.SnapshotHeaderEncoder;
import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.SnapshotInput;
import io.hotpair.testing.EmptySnapshots;
import java.io.IOException;
import java.nio.ByteOrder;
import java.nio.file.Path;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests snapshot frames with a correct checksum and a string length that exceeds the frame. */
class StatedLengthTest {
  private final UnsafeBuffer frame = new UnsafeBuffer(new byte[256]);

  @TempDir Path directory;

  @ParameterizedTest
  @ValueSource(ints = {-1, Integer.MAX_VALUE})
  void shouldRefuseTheHeader(int length) throws IOException {
    SnapshotHeaderEncoder header =
        new SnapshotHeaderEncoder().wrapAndApplyHeader(frame, 0, new MessageHeaderEncoder());
    header.epochsCount(0);
    frame.putInt(header.limit(), length, ByteOrder.LITTLE_ENDIAN);
    Path path = directory.resolve("snapshot");
    try (Disk.OpenFile file = LocalDisk.INSTANCE.create(path)) {
      FrameWriter writer =
          new FrameWriter(
              file, Pacer.none(), Capacities.PRODUCTION.get(Capacity.SNAPSHOT_FSYNC_BYTES));
      writer.frame(FrameKind.HEADER, frame, 0, frame.capacity());
      writer.flush();
    }

    assertFails(
        SnapshotException.class,
        () -> SnapshotFile.verify(path, Pacer.none()),
        "longer than the header");
  }

  @ParameterizedTest
  @ValueSource(ints = {-1, Integer.MAX_VALUE})
  void shouldRefuseTheSession(int length) {
    SessionStateEncoder session =
        new SessionStateEncoder().wrapAndApplyHeader(frame, 0, new MessageHeaderEncoder());
    frame.putInt(session.limit(), length, ByteOrder.LITTLE_ENDIAN);
    ReplicatedState state = new ReplicatedState(new Stateless(), AnswerOutput.NONE, 8);
    SnapshotInput input =
        handler -> {
          handler.frame(frame, 0, frame.capacity());
          return true;
        };

    assertEquals(
        "the channel of a session is longer than its frame",
        assertFails(IllegalArgumentException.class, () -> state.readSnapshot(input)));
  }

  private static final class Stateless implements EmptySnapshots {
    @Override
    public int onOperation(Operation operation, MutableDirectBuffer answer) {
      return 0;
    }
  }
}
