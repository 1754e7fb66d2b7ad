package io.hotpair.engine.kernel.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.model.RuleVersions;
import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.Outputs;
import io.hotpair.engine.service.ServiceContext;
import io.hotpair.engine.service.SkippedEvent;
import io.hotpair.journal.JournalException;
import io.hotpair.journal.record.OutputRecord;
import io.hotpair.journal.record.SkipTable;
import io.hotpair.journal.record.SkipTable.Skip;
import io.hotpair.testing.EmptySnapshots;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A node's own failure is never an operation's result, however the service treats it (S2). */
class HostFailureTest {
  private final JournalException diskFailure = new JournalException("the disk has failed");
  private final List<String> sent = new ArrayList<>();
  private boolean isFailing;

  enum Reaction {
    REJECTS,
    IGNORES,
    WRAPS
  }

  private static final class Careless implements EmptySnapshots {
    private final Reaction reaction;
    private Outputs outputs;

    Careless(Reaction reaction) {
      this.reaction = reaction;
    }

    @Override
    public void onStart(ServiceContext context) {
      outputs = context.outputs();
    }

    private void publishTwice(int length) {
      for (int i = 0; i < 2; i++) {
        try {
          outputs.toOwner(1, length);
        } catch (RuntimeException e) {
          if (reaction != Reaction.IGNORES) {
            throw reaction == Reaction.WRAPS ? new IllegalStateException(e) : e;
          }
        }
      }
    }

    @Override
    public int onOperation(Operation operation, MutableDirectBuffer answer) {
      publishTwice(operation.length());
      return 1;
    }

    @Override
    public int onFailedOperation(
        Operation operation, RuntimeException failure, MutableDirectBuffer answer) {
      return 2;
    }

    @Override
    public void onSessionClose(long sessionId, long timestampNs) {
      publishTwice(1);
    }

    @Override
    public void onSkipped(SkippedEvent event) {
      publishTwice(1);
    }

    @Override
    public int rulesVersion() {
      return 2;
    }

    @Override
    public void onRulesVersion(int version) {
      publishTwice(1);
    }
  }

  private final class Recorder implements AnswerOutput {
    @Override
    public void onOutput(OutputRecord output) {
      if (isFailing) {
        isFailing = false;
        throw diskFailure;
      }
      sent.add("output");
    }

    @Override
    public void onAnswer(
        Session session, long clientSequence, long sequence, DirectBuffer answer, int length) {
      sent.add("answer of " + length);
    }
  }

  private ReplicatedState start(Reaction reaction) {
    ReplicatedState state = new ReplicatedState(new Careless(reaction), new Recorder(), 16);
    state.onRules(new RuleVersions(ReplicatedState.RULES, 1));
    state.onSessionOpen(1, 1, "client", 0);
    return state;
  }

  private static Operation operation(int length) {
    return new BytesOperation(false)
        .wrap(new UnsafeBuffer(new byte[length]), 0, length)
        .at(5, 0)
        .by(1, 1);
  }

  @ParameterizedTest
  @EnumSource
  void shouldStopWithoutAnAnswerOrALaterOutput(Reaction reaction) {
    ReplicatedState state = start(reaction);
    isFailing = true;

    assertSame(
        diskFailure, assertThrows(JournalException.class, () -> state.onOperation(operation(8))));
    assertEquals(List.of(), sent);
    assertTrue(state.isInDoubt());
    assertEquals(0, state.failedAt(), "nobody must be told to skip the operation");
  }

  @ParameterizedTest
  @EnumSource
  void shouldStopInOtherCallbacksToo(Reaction reaction) {
    ReplicatedState state = start(reaction);
    isFailing = true;

    assertSame(diskFailure, assertThrows(JournalException.class, () -> state.onSessionClose(1, 0)));
    assertTrue(state.isInDoubt());
  }

  @ParameterizedTest
  @EnumSource
  void shouldStopInTheReportOfASkip(Reaction reaction) {
    ReplicatedState state = start(reaction);
    state.skipping(() -> new SkipTable(List.of(new Skip(1, 5))));
    state.at(1, 5, 0);
    isFailing = true;

    assertSame(
        diskFailure, assertThrows(JournalException.class, () -> state.onOperation(operation(8))));
  }

  @ParameterizedTest
  @EnumSource
  void shouldStopInAChangeOfTheServiceVersion(Reaction reaction) {
    ReplicatedState state = start(reaction);
    RuleVersions next = new RuleVersions(ReplicatedState.RULES, 2);
    isFailing = true;

    assertSame(diskFailure, assertThrows(JournalException.class, () -> state.onRules(next)));
    assertTrue(state.isInDoubt());
  }

  @Test
  void shouldLetTheServiceRejectADeterministicError() {
    start(Reaction.REJECTS).onOperation(operation(Outputs.MAX_LENGTH + 1));
    assertEquals(List.of("answer of 2"), sent);
  }
}
