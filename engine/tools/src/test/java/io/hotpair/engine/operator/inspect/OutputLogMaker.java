package io.hotpair.engine.operator.inspect;

import io.hotpair.engine.kernel.state.AnswerOutput;
import io.hotpair.engine.kernel.state.RecordPlayer;
import io.hotpair.engine.kernel.state.ReplicatedState;
import io.hotpair.engine.orderbook.OrderBookService;
import io.hotpair.journal.JournalCursor;
import io.hotpair.journal.directory.JournalReader;
import io.hotpair.journal.record.OutputRecord;
import io.hotpair.journal.record.RecordFlyweight;
import io.hotpair.journal.writer.ChronicleJournal;
import java.nio.file.Path;

/** Writes the output log that an order book node would keep next to its journal. */
public final class OutputLogMaker implements AnswerOutput {
  private final ChronicleJournal log;

  private OutputLogMaker(ChronicleJournal log) {
    this.log = log;
  }

  /** Writes the output log for a journal, and returns the log's directory. */
  public static Path beside(Path directory) {
    Path outputs = directory.resolve("outputs");
    ChronicleJournal.Context context =
        new ChronicleJournal.Context()
            .directory(outputs)
            .clusterName("test")
            .nodeId(0)
            .blockBytes(1 << 20);
    RecordFlyweight record = new RecordFlyweight();
    try (ChronicleJournal log = ChronicleJournal.open(context);
        JournalCursor cursor = JournalReader.open(directory).cursor(1)) {
      ReplicatedState state =
          new ReplicatedState(new OrderBookService(), new OutputLogMaker(log), 8);
      RecordPlayer player = new RecordPlayer(record);
      while (cursor.next()) {
        record.wrap(cursor.buffer(), cursor.offset(), cursor.length());
        player.apply(state);
      }
    }
    return outputs;
  }

  @Override
  public void onOutput(OutputRecord output) {
    log.append(output.encode(), 0, output.recordLength());
  }
}
