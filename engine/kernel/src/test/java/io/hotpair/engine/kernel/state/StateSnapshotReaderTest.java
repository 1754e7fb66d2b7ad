package io.hotpair.engine.kernel.state;

import static io.hotpair.testing.TextAssertions.assertFails;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.kernel.state.sbe.LostNameEncoder;
import io.hotpair.engine.kernel.state.sbe.MessageHeaderEncoder;
import io.hotpair.engine.kernel.state.sbe.NameStateEncoder;
import io.hotpair.engine.kernel.state.sbe.ReplyStateEncoder;
import io.hotpair.engine.kernel.state.sbe.SessionStateEncoder;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.engine.service.SnapshotInput;
import java.util.ArrayDeque;
import java.util.Queue;
import org.agrona.ExpandableArrayBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Snapshots whose frames can be decoded, but describe a session that cannot exist. */
class StateSnapshotReaderTest {
  private static final long SESSION = 7;

  private final MessageHeaderEncoder header = new MessageHeaderEncoder();
  private final Queue<ExpandableArrayBuffer> frames = new ArrayDeque<>();

  @ParameterizedTest
  @CsvSource({"2, 1", "2, 2", "0, 1"})
  void shouldRefuseAnswersOutOfOrder(long first, long second) {
    session(2);
    refusal(first, 1);
    refusal(second, 1);

    assertRefused("a cached answer is out of order");
  }

  @Test
  void shouldRefuseARefusalThatCannotBeSent() {
    session(2);
    refusal(1, ReplicatedService.MAX_ANSWER_LENGTH);
    refusal(2, ReplicatedService.MAX_ANSWER_LENGTH + 1);

    assertRefused("a cached refusal is too long");
    assertEquals(0, frames.size(), "the first refusal fits");
  }

  @Test
  void shouldRefuseANameThatItsSessionHasLost() {
    session(0);
    new LostNameEncoder().wrapAndApplyHeader(frame(), 0, header).sessionId(SESSION);
    new NameStateEncoder().wrapAndApplyHeader(frame(), 0, header).sessionId(SESSION).name("desk");

    assertRefused("session 7 has a name, but has also lost it");
  }

  private ExpandableArrayBuffer frame() {
    ExpandableArrayBuffer frame = new ExpandableArrayBuffer();
    frames.add(frame);
    return frame;
  }

  private void session(int replies) {
    new SessionStateEncoder()
        .wrapAndApplyHeader(frame(), 0, header)
        .sessionId(SESSION)
        .replies(replies);
  }

  private void refusal(long clientSequence, int length) {
    new ReplyStateEncoder()
        .wrapAndApplyHeader(frame(), 0, header)
        .clientSequence(clientSequence)
        .isRefusal((short) 1)
        .putAnswer(new byte[length], 0, length);
  }

  private void assertRefused(String reason) {
    ReplicatedState state = new ReplicatedState(new AlarmService(), AnswerOutput.NONE, 8);
    SnapshotInput input =
        handler -> {
          ExpandableArrayBuffer frame = frames.remove();
          handler.frame(frame, 0, frame.capacity());
          return true;
        };
    assertEquals(
        reason, assertFails(IllegalArgumentException.class, () -> state.readSnapshot(input)));
  }
}
