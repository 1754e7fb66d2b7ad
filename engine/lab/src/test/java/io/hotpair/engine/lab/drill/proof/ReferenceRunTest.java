package io.hotpair.engine.lab.drill.proof;

import static io.hotpair.testing.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.state.AnswerOutput;
import io.hotpair.engine.kernel.state.BytesOperation;
import io.hotpair.engine.kernel.state.ReplicatedState;
import io.hotpair.engine.kernel.state.Session;
import io.hotpair.engine.kv.KeyValueService;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.journal.directory.JournalReader;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReferenceRunTest {
  private static final int WINDOW = 16;
  @TempDir private Path directory;
  private JournalReader journal;
  private AnswerLog answers;

  @BeforeEach
  void recordThreePuts() {
    journal = new RecordedPair(directory).journal(0, "a", "b", "c");
    answers = new AnswerLog(10);
    for (int i = 1; i <= 3; i++) {
      answers.onOffered(i, i);
    }
  }

  @Test
  void shouldFindNothingWhenTheClientGotTheAnswersOfTheJournal() {
    answerAll(3);
    ReferenceRun.Result result = run();
    assertEquals(0, result.mismatched());
    assertEquals(0, result.repeated());
    assertNull(result.firstMismatch());
  }

  @Test
  void shouldCountATamperedAnswer() {
    answerAll(2);
    UnsafeBuffer tampered = answer();
    tampered.putByte(tampered.capacity() - 1, (byte) (tampered.getByte(0) + 1));
    answers.onAnswer(3, 0, 30, tampered, 0, tampered.capacity());
    ReferenceRun.Result result = run();
    assertEquals(1, result.mismatched());
    assertTrue(result.firstMismatch().contains("operation 3"), result.firstMismatch());
  }

  @Test
  void shouldCountAnAnswerOfAnotherLength() {
    answerAll(2);
    answers.onAnswer(3, 0, 30, answer(), 0, 1);
    assertEquals(1, run().mismatched());
  }

  @Test
  void shouldCountAnAnswerToAnOperationThatTheJournalDoesNotHold() {
    answers.onOffered(4, 4);
    answerAll(4);
    ReferenceRun.Result result = run();
    assertEquals(1, result.mismatched());
    assertTrue(result.firstMismatch().contains("not in the journal"), result.firstMismatch());
  }

  @Test
  void shouldCountAnOperationThatNobodyOffered() {
    answers = new AnswerLog(10);
    answers.onOffered(1, 1);
    answers.onOffered(2, 2);
    answerAll(2);
    assertEquals(1, run().mismatched());
  }

  @Test
  void shouldNotCountAnOperationThatWasNeverAnswered() {
    answerAll(2);
    assertEquals(0, run().mismatched());
  }

  @Test
  void shouldGiveAnotherDigestForOtherRecords() {
    JournalReader other = new RecordedPair(directory).journal(1, "a", "b", "x");
    answerAll(3);
    assertNotEquals(run().digest(), run(other).digest());
  }

  @Test
  void shouldFollowTheJournalsOrderIfTheSendersAreConcurrent() {
    answerAll(3);
    answers.onSentBy(1, RecordedPair.SESSION_ID + 1, 1);
    answers.onSentBy(2, RecordedPair.SESSION_ID, 1);
    answers.onSentBy(3, RecordedPair.SESSION_ID, 2);
    answers.onSentBy(1, RecordedPair.SESSION_ID, 3);
    assertEquals(0, run().mismatched());
    assertEquals(List.of(2, 3, 1), answers.journalOrder());

    answers.onSentBy(3, RecordedPair.SESSION_ID + 1, 2);

    assertContains(run().firstMismatch(), "is no operation that was waiting");
  }

  @Test
  void shouldRequireTheOrderAcrossSenders() {
    answers.requireStrictOrder();
    answerAll(3);
    for (int i = 1; i <= 3; i++) {
      answers.onSentBy(i, RecordedPair.SESSION_ID, i);
    }
    assertEquals(0, run().mismatched());

    answers.onSentBy(2, RecordedPair.SESSION_ID + 1, 1);

    assertContains(run().firstMismatch(), "is not operation 2");
  }

  private ReferenceRun.Result run() {
    return run(journal);
  }

  private ReferenceRun.Result run(JournalReader reader) {
    return ReferenceRun.of(
        new ProvenJournal(reader, Optional.empty()),
        new KeyValueService(),
        WINDOW,
        RecordedPair.SESSION_ID,
        answers,
        List.of(),
        List.of());
  }

  private void answerAll(int count) {
    UnsafeBuffer answer = answer();
    for (int i = 1; i <= count; i++) {
      answers.onAnswer(i, 0, 10L * i, answer, 0, answer.capacity());
    }
  }

  /** Returns the service's answer to a put, computed without the class under test. */
  private static UnsafeBuffer answer() {
    UnsafeBuffer[] taken = new UnsafeBuffer[1];
    ReplicatedService service = new KeyValueService();
    ReplicatedState state = new ReplicatedState(service, new Taker(taken), WINDOW);
    state.onSessionOpen(RecordedPair.SESSION_ID, 1, "aeron:ipc", 1);
    UnsafeBuffer put = RecordedPair.put("a");
    state.onOperation(
        new BytesOperation().wrap(put, 0, put.capacity()).by(RecordedPair.SESSION_ID));
    return taken[0];
  }

  private record Taker(UnsafeBuffer[] taken) implements AnswerOutput {
    @Override
    public void onAnswer(
        Session session, long clientSequence, long sequence, DirectBuffer buffer, int length) {
      byte[] bytes = new byte[length];
      buffer.getBytes(0, bytes);
      taken[0] = new UnsafeBuffer(bytes);
    }
  }
}
