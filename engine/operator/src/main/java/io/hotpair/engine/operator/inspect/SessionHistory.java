package io.hotpair.engine.operator.inspect;

import io.hotpair.engine.internal.text.ServiceCodec;
import io.hotpair.engine.replay.ReplayListener;
import io.hotpair.engine.report.Json;
import io.hotpair.engine.service.Operation;
import java.util.function.LongFunction;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Prints the operations of a session or a name, with their answers, while a journal is replayed.
 *
 * @param sessionId the session to print, or null for any.
 * @param name the session name to print, or null for any.
 */
record SessionHistory(
    @Nullable Long sessionId,
    @Nullable String name,
    LongFunction<Sender> senders,
    ServiceCodec codec,
    Lines lines,
    boolean isJson)
    implements ReplayListener {

  @Override
  public void onAnswer(Operation operation, DirectBuffer answer, int length) {
    if (isSelected(operation)) {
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

  private boolean isSelected(Operation operation) {
    return (sessionId == null || operation.sessionId() == sessionId)
        && (name == null || name.equals(senders.apply(operation.sessionId()).name()));
  }

  private void print(Operation operation, String outcome, String value) {
    if (!isSelected(operation)) {
      return;
    }
    Sender sender = senders.apply(operation.sessionId());
    StringBuilder text = new StringBuilder();
    codec.describeOperation(operation.buffer(), operation.offset(), operation.length(), text);
    if (isJson) {
      Json json = new Json();
      json.put("sequence", operation.sequence())
          .put("timestampNs", operation.timestampNs())
          .put("session", operation.sessionId())
          .put("clientSequence", operation.clientSequence());
      json.member("operation").append(text);
      json.member(outcome).append(value);
      lines.print(sender.addTo(json));
    } else {
      String when = operation.sequence() + " " + Timestamps.text(operation.timestampNs());
      String result = (outcome.equals("answer") ? value : outcome) + sender.suffix();
      lines.print(when + " #" + operation.clientSequence() + " " + text + " -> " + result);
    }
  }
}
