package positions;

import io.hotpair.engine.client.Output;
import io.hotpair.engine.client.OutputBatch;
import io.hotpair.engine.client.OutputSink;
import io.hotpair.engine.client.StreamPosition;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.Assert;

/** Writes each fill exactly once, by committing it together with the stream position. */
record FillStore(JdbcClient jdbc, TransactionTemplate transactions) implements OutputSink {
  @Override
  public StreamPosition position() {
    return jdbc.sql("select * from stream_position").query(StreamPosition.class).single();
  }

  @Override
  public void commit(OutputBatch batch) {
    transactions.executeWithoutResult(transaction -> {
      int moved = jdbc.sql("update stream_position set number = ?, epoch = ? where number = ?")
          .params(batch.end().number(), batch.end().epoch(), batch.after().number()).update();
      Assert.state(moved == 1, "Another subscriber has already written these fills.");
      for (Output output : batch.outputs()) {
        Fill fill = Fill.parse(output.buffer(), output.offset(), output.length());
        jdbc.sql("insert into fills values (?, ?, ?, ?, ?, ?)").params(fill.columns()).update();
      }
    });
  }
}
