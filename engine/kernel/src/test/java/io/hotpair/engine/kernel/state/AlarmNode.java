package io.hotpair.engine.kernel.state;

import io.hotpair.engine.service.Operation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.agrona.DirectBuffer;

/**
 * A replicated state with an {@link AlarmService}. It logs its answers and session events as text.
 */
final class AlarmNode implements AnswerOutput {
  static final int WINDOW = 8;
  private static final int MOST_DUE = 1_000;

  final List<String> out = new ArrayList<>();
  final ReplicatedState state = new ReplicatedState(new AlarmService(), this, WINDOW);

  /** Returns a new node that is restored from this node's snapshot. */
  AlarmNode restored() {
    AlarmNode other = new AlarmNode();
    Frames.copy(state, other.state);
    return other;
  }

  /** Returns the timers that a primary would sequence now, without firing them. */
  List<Long> due(long nowNs) {
    List<Long> due = new ArrayList<>();
    state.timers().pollDue(nowNs, (id, deadlineNs) -> due.add(id), MOST_DUE);
    Collections.sort(due);
    return due;
  }

  void apply(Operation operation) {
    state.onOperation(operation);
  }

  @Override
  public void onAnswer(
      Session session, long clientSequence, long sequence, DirectBuffer buffer, int length) {
    out.add("answer " + session.id() + " " + clientSequence + " " + text(buffer, length));
  }

  @Override
  public void onRepeat(Session session, long clientSequence) {
    ReplyCache replies = session.replies();
    String kept =
        replies.contains(clientSequence)
            ? replies.sequence(clientSequence)
                + " "
                + text(replies.buffer(clientSequence), replies.length(clientSequence))
            : "gone";
    out.add("repeat " + session.id() + " " + clientSequence + " " + kept);
  }

  private static String text(DirectBuffer buffer, int length) {
    byte[] bytes = new byte[length];
    buffer.getBytes(0, bytes);
    return java.util.HexFormat.of().formatHex(bytes);
  }

  @Override
  public void onOpened(Session session) {
    out.add("opened " + session.id() + " " + session.responseChannel());
  }

  @Override
  public void onClosed(Session session) {
    out.add("closed " + session.id());
  }
}
