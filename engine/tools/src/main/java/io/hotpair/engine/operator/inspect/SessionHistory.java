package io.hotpair.engine.operator.inspect;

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
    print(operation, "repeat", "true");
  }

  @Override
  public void onIgnored(Operation operation) {
    print(operation, "ignored", "true");
  }

  private void print(Operation operation, String outcome, String value) {
    if (operation.sessionId() != sessionId) {
      return;
    }
    StringBuilder text = new StringBuilder();
    codec.describeOperation(operation.buffer(), operation.offset(), operation.length(), text);
    if (isJson) {
      Json json = new Json();
      json.put("sequence", operation.sequence())
          .put("timestampNs", operation.timestampNs())
          .put("session", sessionId)
          .put("clientSequence", operation.clientSequence());
      json.member("operation").append(text);
      json.member(outcome).append(value);
      lines.print(json);
    } else {
      String when = operation.sequence() + " " + Timestamps.text(operation.timestampNs());
      String result = outcome.equals("answer") ? value : outcome;
      lines.print(when + " #" + operation.clientSequence() + " " + text + " -> " + result);
    }
  }
}
