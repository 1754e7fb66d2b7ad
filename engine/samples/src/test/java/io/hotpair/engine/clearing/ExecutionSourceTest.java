package io.hotpair.engine.clearing;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.flow.FlowSources;
import io.hotpair.engine.flow.OperationSource;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

class ExecutionSourceTest {
  private static final int COUNT = 2_000;
  private static final int ACCOUNTS = 8;

  @Test
  void shouldGenerateValidExecutionsAndQueries() {
    ClearingCodec codec = new ClearingCodec();
    int questions = 0;
    int executions = 0;
    OperationSource orders =
        FlowSources.owned(FlowSources.generatedOrders(1, Long.MAX_VALUE), ACCOUNTS);
    try (OperationSource source = new ExecutionSource(orders, ACCOUNTS, COUNT)) {
      UnsafeBuffer buffer = new UnsafeBuffer(new byte[source.longest()]);
      for (int n = source.next(buffer, 0); n != OperationSource.END; n = source.next(buffer, 0)) {
        StringBuilder json = new StringBuilder();
        codec.describeOperation(buffer, 0, n, json);
        questions += json.indexOf("\"account\"") > 0 ? 1 : 0;
        executions += json.indexOf("\"fills\"") > 0 ? 1 : 0;
      }
    }
    assertEquals(COUNT / 8, questions);
    assertEquals(COUNT - questions, executions);
  }
}
