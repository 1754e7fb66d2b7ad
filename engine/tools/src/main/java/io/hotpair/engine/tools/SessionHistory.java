package io.hotpair.engine.tools;

import io.hotpair.engine.internal.text.ServiceCodec;
import io.hotpair.engine.replay.ReplayListener;
import io.hotpair.engine.report.Json;
import io.hotpair.engine.service.Operation;
import org.agrona.DirectBuffer;

/** Prints one session's operations with their answers while a journal is replayed. */
record SessionHistory(long sessionId, ServiceCodec codec, Lines lines, boolean isJson)
    implements ReplayListener {

  @Override
  public void onAnswer(Operation operation, DirectBuffer answer, int length) {
    if (operation.sessionId() == sessionId) {
      StringBuilder text = new StringBuilder();
      codec.describeAnswer(answer, 0, length, text);
      print(operation, "answer", text.toString());
    }
  }

  @Override
  public void onRepeat(Operation operation) {
    if (operation.sessionId() == sessionId) {
      print(operation, "repeat", "true");
    }
  }

  @Override
  public void onIgnored(Operation operation) {
    if (operation.sessionId() == sessionId) {
      print(operation, "ignored", "true");
    }
  }

  private void print(Operation operation, String outcome, String value) {
    StringBuilder line = lines.line();
    if (isJson) {
      Json json = new Json();
      json.put("sequence", operation.sequence())
          .put("timestampNs", operation.timestampNs())
          .put("session", sessionId)
          .put("clientSequence", operation.clientSequence());
      describe(operation, json.member("operation"));
      json.member(outcome).append(value);
      line.append(json);
    } else {
      line.append(operation.sequence()).append(' ');
      line.append(Moments.text(operation.timestampNs())).append(" #");
      describe(operation, line.append(operation.clientSequence()).append(' '));
      line.append(" -> ").append(outcome.equals("answer") ? value : outcome);
    }
    lines.end();
  }

  private void describe(Operation operation, StringBuilder out) {
    codec.describeOperation(operation.buffer(), operation.offset(), operation.length(), out);
  }
}
