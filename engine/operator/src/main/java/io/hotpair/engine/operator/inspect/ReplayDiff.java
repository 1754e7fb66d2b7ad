package io.hotpair.engine.operator.inspect;

import io.hotpair.engine.process.loading.ServiceKind;
import io.hotpair.engine.replay.JournalReplay;
import io.hotpair.engine.replay.ReplayListener;
import io.hotpair.engine.service.Operation;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Locale;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;

/**
 * Runs two replays in lockstep, and finds the first record after which their answers or states
 * differ. Both replays may use the same journal.
 */
record ReplayDiff(Path left, Path right, ServiceKind service) {
  private static final String ANSWERED = "answered";

  /** One of the two replays, and the outcome of its last operation. */
  private final class Side implements ReplayListener, AutoCloseable {
    private final ExpandableArrayBuffer answer = new ExpandableArrayBuffer();
    private final ExpandableArrayBuffer bytes = new ExpandableArrayBuffer();
    private final JournalReplay replay;
    private final ReplayedService instance = new ReplayedService(service);
    private String outcome = "";
    private int answerLength;
    private int operationLength;
    private long sessionId;
    private long clientSequence;

    Side(Path directory) {
      replay = JournalReplay.open(instance.newContext().directory(directory).listener(this));
    }

    boolean step() {
      outcome = "";
      answerLength = 0;
      return replay.step();
    }

    @Override
    public void onAnswer(Operation operation, DirectBuffer buffer, int length) {
      keep(ANSWERED, operation);
      answer.putBytes(0, buffer, 0, length);
      answerLength = length;
    }

    @Override
    public void onRepeat(Operation operation) {
      keep("repeat", operation);
    }

    @Override
    public void onIgnored(Operation operation) {
      keep("ignored", operation);
    }

    private void keep(String what, Operation operation) {
      outcome = what;
      operationLength = operation.length();
      bytes.putBytes(0, operation.buffer(), operation.offset(), operationLength);
      sessionId = operation.sessionId();
      clientSequence = operation.clientSequence();
    }

    boolean hasOutcomeOf(Side other) {
      return outcome.equals(other.outcome)
          && Arrays.equals(
              answer.byteArray(), 0, answerLength, other.answer.byteArray(), 0, other.answerLength);
    }

    long digest() {
      return replay.state().digest();
    }

    String operationText() {
      if (outcome.isEmpty()) {
        return "no operation";
      }
      StringBuilder text = new StringBuilder("session " + sessionId + " #" + clientSequence + " ");
      service.newCodec().describeOperation(bytes, 0, operationLength, text);
      return text.append(Sender.in(replay, sessionId).suffix()).toString();
    }

    String outcomeText() {
      StringBuilder text = new StringBuilder();
      if (outcome.equals(ANSWERED)) {
        service.newCodec().describeAnswer(answer, 0, answerLength, text);
      } else {
        text.append(outcome);
      }
      return String.format(Locale.ROOT, "%s digest %016x", text, digest());
    }

    @Override
    public void close() {
      instance.close();
      replay.close();
    }
  }

  Comparison compare(ProgressBar bar) {
    try (Side a = new Side(left);
        Side b = new Side(right)) {
      while (true) {
        boolean hasLeft = a.step();
        boolean hasRight = b.step();
        if (!hasLeft || !hasRight) {
          return atEnd(a, hasLeft, hasRight);
        }
        if (!a.hasOutcomeOf(b) || a.digest() != b.digest()) {
          return different(a, b);
        }
        bar.onRead(a.replay.bytesRead(), a.replay.sequence());
      }
    }
  }

  private Comparison atEnd(Side a, boolean hasLeft, boolean hasRight) {
    long last = a.replay.sequence() - (hasLeft ? 1 : 0);
    String same = "the same answers and digests up to sequence " + last;
    if (!hasLeft && !hasRight) {
      return Comparison.equal(
          last, String.format(Locale.ROOT, "equal: %s, digest %016x", same, a.digest()));
    }
    return Comparison.prefix(last, same + "; then " + (hasLeft ? left : right) + " continues");
  }

  private Comparison different(Side a, Side b) {
    long sequence = a.replay.sequence();
    String how = a.hasOutcomeOf(b) ? " leads to another state: " : " has another outcome: ";
    String one = "\n< " + left + ": " + a.outcomeText();
    String other = "\n> " + right + ": " + b.outcomeText();
    return Comparison.different(
        sequence - 1, "record " + sequence + how + a.operationText() + one + other);
  }
}
