package io.hotpair.engine.lab.drill.proof;

import io.hotpair.engine.flow.OperationSource;
import io.hotpair.engine.internal.text.ServiceCodec;
import io.hotpair.engine.report.Json;
import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.IntFunction;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Writes client histories for an independent checker, with one operation per line. */
public record HistoryWriter(ServiceCodec codec, IntFunction<String> letterOf) {
  /** Writes all histories to one file, replacing the file if it exists. */
  public void write(Path file, List<ClientHistory> clients) throws IOException {
    Files.deleteIfExists(file);
    try (BufferedWriter writer = Files.newBufferedWriter(file)) {
      for (ClientHistory client : clients) {
        try (OperationSource source = client.operations().get()) {
          UnsafeBuffer operation = new UnsafeBuffer(new byte[source.longest()]);
          for (long sequence = 1; client.answers().isOffered(sequence); sequence++) {
            writer.write(line(client, sequence, operation, source.next(operation, 0)) + "\n");
          }
        }
      }
    }
  }

  private Json line(ClientHistory client, long sequence, DirectBuffer operation, int length) {
    AnswerLog answers = client.answers();
    boolean isAnswered = answers.isAnswered(sequence);
    Json line = new Json().put("session", client.sessionId()).put("seq", sequence);
    line.put("invokeNs", answers.sentAtNs(sequence));
    line.put("completeNs", isAnswered ? answers.answeredAtNs(sequence) : null);
    codec.describeOperation(operation, 0, length, line.member("op"));
    if (isAnswered) {
      DirectBuffer answer = answers.answer(sequence);
      codec.describeAnswer(answer, 0, answer.capacity(), line.member("result"));
      line.put("by", letterOf.apply(answers.answeredBy(sequence)));
    } else {
      line.put("result", null).put("by", null);
    }
    long record = answers.recordOf(sequence);
    return line.put("record", record == 0 ? null : record);
  }
}
