package io.hotpair.engine.kernel.state;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.kernel.model.RuleVersions;
import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.Outputs;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.engine.service.ServiceContext;
import io.hotpair.engine.service.SnapshotInput;
import io.hotpair.engine.service.SnapshotOutput;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** Service version 2 replaces a timer by another, and announces itself (S13). */
class VersionStartTest {
  private static final long NOW_NS = 5_000;

  private static final class Announcing implements ReplicatedService {
    private ServiceContext context;
    private Outputs outputs;

    @Override
    public void onStart(ServiceContext value) {
      context = value;
      outputs = value.outputs("events");
    }

    @Override
    public int rulesVersion() {
      return 2;
    }

    @Override
    public void onRulesVersion(int version) {
      context.cancelTimer(1);
      context.scheduleTimer(2, context.timestampNs() + 1);
      outputs.toStream(1, 0);
    }

    @Override
    public int onOperation(Operation operation, MutableDirectBuffer answer) {
      return 0;
    }

    @Override
    public void writeSnapshot(SnapshotOutput output) {}

    @Override
    public void readSnapshot(SnapshotInput input) {}
  }

  private static ReplicatedState newState() {
    return new ReplicatedState(new Announcing(), AnswerOutput.NONE, 16);
  }

  private static ReplicatedState activated(int rules) {
    ReplicatedState state = newState();
    state.at(1, 2, NOW_NS);
    state.onRules(new RuleVersions(rules, 2));
    return state;
  }

  private static ReplicatedState restored(ReplicatedState source) {
    Queue<byte[]> frames = new ArrayDeque<>();
    source.writeSnapshot((buffer, offset, length) -> {
      byte[] frame = new byte[length];
      buffer.getBytes(offset, frame);
      frames.add(frame);
    });
    ReplicatedState copy = newState();
    copy.readSnapshot(handler -> {
      byte[] frame = frames.poll();
      if (frame != null) {
        handler.frame(new UnsafeBuffer(frame), 0, frame.length);
      }
      return frame != null;
    });
    return copy;
  }

  private static List<String> effects(ReplicatedState state) {
    List<String> all = new ArrayList<>(List.of("outputs " + state.outputStreams().position()));
    state.timers().forEachSorted((id, deadlineNs) -> all.add("timer " + id + " at " + deadlineNs));
    return all;
  }

  @Test
  void shouldHaveItsEffectsInANewCluster() {
    assertEquals(List.of("outputs 1", "timer 2 at 5001"), effects(activated(12)));
  }

  @Test
  void shouldHaveNoEffectBeforeARestore() {
    ReplicatedState state = activated(12);
    state.onTimer(2, NOW_NS + 1);
    state.scheduleTimer(1, 9_000);

    ReplicatedState copy = restored(state);

    assertEquals(List.of("outputs 1", "timer 1 at 9000"), effects(copy));
    assertEquals(state.digest(), copy.digest());
  }

  @Test
  void shouldReplayEarlierRulesAsTheyWereAnswered() {
    ReplicatedState state = activated(11);
    state.onTimer(2, NOW_NS + 1);

    assertEquals(List.of("outputs 0"), effects(state));
    assertEquals(List.of("outputs 0", "timer 2 at 1"), effects(restored(state)));
  }
}
