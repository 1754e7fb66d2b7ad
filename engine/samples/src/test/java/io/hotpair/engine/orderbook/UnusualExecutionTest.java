package io.hotpair.engine.orderbook;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.clearing.ClearingService;
import io.hotpair.engine.kernel.state.AnswerOutput;
import io.hotpair.engine.kernel.state.BytesOperation;
import io.hotpair.engine.kernel.state.LinkSession;
import io.hotpair.engine.kernel.state.ReplicatedState;
import io.hotpair.engine.orderbook.sbe.ExecutionEncoder;
import io.hotpair.engine.orderbook.sbe.MessageHeaderEncoder;
import io.hotpair.engine.orderbook.sbe.ReportStatus;
import io.hotpair.engine.orderbook.sbe.Side;
import io.hotpair.engine.risk.RiskService;
import io.hotpair.engine.service.ReplicatedService;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** Executions that pass {@link ExecutionReader}, though no order book sends them. */
class UnusualExecutionTest {
  private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[256]);
  private final ExecutionEncoder execution =
      new ExecutionEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder());

  /** The side is 0, which is neither a side nor the null value. */
  private void encodeRejection() {
    execution.orderId(1).status(ReportStatus.REJECTED).fillsCount(0);
  }

  private void assertChangesNothing(ReplicatedService service) {
    long link = LinkSession.idOf("matching.executions");
    ReplicatedState state = new ReplicatedState(service, AnswerOutput.NONE, 8);
    state.onSessionOpen(link, 0, "matching.executions", 0);
    long digest = service.digest();

    state.onOperation(new BytesOperation().wrap(buffer, 0, execution.limit()).by(link));

    assertEquals(1, state.session(link).lastClientSequence());
    assertEquals(digest, service.digest());
  }

  @Test
  void shouldBookNothingForARejectionWithAnUnknownSide() {
    encodeRejection();

    assertChangesNothing(new ClearingService());
    assertChangesNothing(new RiskService());
  }

  @Test
  void shouldNotClearAFillInANegativeSymbol() {
    execution.owner(7).symbolId(-2).side(Side.BUY).status(ReportStatus.ACCEPTED);
    execution.fillsCount(1).next().makerOwner(8).price(5).quantity(3);

    assertChangesNothing(new ClearingService());
  }

  @Test
  void shouldDescribeARejectionWithAnUnknownSide() {
    encodeRejection();
    StringBuilder json = new StringBuilder();

    new OrderBookCodec().describeOutput(buffer, 0, execution.limit(), json);

    assertTrue(json.toString().contains("REJECTED"), json::toString);
    assertFalse(json.toString().contains("side"), json::toString);
  }
}
