package io.hotpair.engine.kernel.state;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.kernel.model.RuleVersions;
import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.Outputs;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.engine.service.ServiceContext;
import io.hotpair.journal.record.RecordFlyweight;
import io.hotpair.journal.record.RecordWriter;
import io.hotpair.journal.sbe.RecordKind;
import io.hotpair.testing.EmptySnapshots;
import java.util.Random;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Snapshots store digests, so a rules version must never change its computation (T3). */
class StoredDigestsTest {
  private static final class Echo implements EmptySnapshots {
    private Outputs outputs;

    @Override
    public void onStart(ServiceContext context) {
      outputs = context.outputs("trades");
    }

    @Override
    public int onOperation(Operation operation, MutableDirectBuffer answer) {
      int length = operation.length();
      outputs.buffer().putBytes(0, operation.buffer(), operation.offset(), length);
      outputs.toStream(1, length);
      outputs.toOwner(7, length / 2);
      answer.putBytes(0, operation.buffer(), operation.offset(), length);
      return length;
    }
  }

  /** Leaves bytes unwritten, reads too far, and sometimes returns a negative length. */
  private static final class Careless implements EmptySnapshots {
    private Outputs outputs;

    @Override
    public void onStart(ServiceContext context) {
      outputs = context.outputs();
    }

    @Override
    public int onOperation(Operation operation, MutableDirectBuffer answer) {
      long beyond = operation.buffer().getLong(operation.offset() + operation.length());
      answer.putLong(operation.length(), beyond + operation.offset());
      outputs.buffer().putInt(operation.length() % 64, operation.buffer().capacity());
      outputs.toOwner(7, 64);
      return operation.length() % 100 == 0 ? -2 : operation.length() + 4;
    }
  }

  private static long digestUnder(int rules, ReplicatedService service, long sessionId) {
    ReplicatedState state = new ReplicatedState(service, new AnswerOutput() {}, 8);
    state.onRules(new RuleVersions(rules, 1));
    state.onSessionOpen(sessionId, 1, "aeron:ipc", 0);
    byte[] bytes = new byte[8_192];
    new Random(1).nextBytes(bytes);
    UnsafeBuffer buffer = new UnsafeBuffer(bytes);
    RecordWriter writer = new RecordWriter();
    RecordFlyweight record = new RecordFlyweight();
    for (int n = 1; n <= 1_100; n++) {
      writer.encode(buffer, 0, RecordKind.OPERATION, sessionId, n, 5 * (n - 1));
      writer.stamp(1 + n / 500, 10 + n, 1_000L * n).seal();
      new RecordPlayer(record.wrap(buffer, 0, writer.length())).apply(state);
    }
    return state.digest();
  }

  /** The value for version 6 comes from a build whose highest version is 6. */
  @ParameterizedTest
  @CsvSource({"6, 6836961313721987270", "7, -5608403030413026182"})
  void shouldKeepTheDigestOfAnswersAndOutputs(int rules, long digest) {
    assertEquals(digest, digestUnder(rules, new Echo(), 5));
  }

  /**
   * The values before version 8 come from release 4ac78e19, which survived a negative length for an
   * in-process client.
   */
  @ParameterizedTest
  @CsvSource({"6, -2467954785052137299", "7, -3698030419194781527", "8, -4911809713770750894"})
  void shouldKeepTheDigestOfACarelessService(int rules, long digest) {
    assertEquals(digest, digestUnder(rules, new Careless(), -5));
  }
}
