package io.hotpair.engine.orderbook;

import io.hotpair.engine.orderbook.sbe.BooleanType;
import io.hotpair.engine.orderbook.sbe.CancelReason;
import io.hotpair.engine.orderbook.sbe.ExecutionDecoder;
import io.hotpair.engine.orderbook.sbe.MessageHeaderDecoder;
import io.hotpair.engine.orderbook.sbe.ReportStatus;
import io.hotpair.engine.orderbook.sbe.Side;
import org.agrona.DirectBuffer;

/**
 * Reads what the book says on its stream {@code executions}, for the components that it feeds.
 * Allocates nothing. Not thread-safe.
 */
public final class ExecutionReader {
  private static final MessageForm FORM =
      new MessageForm(ExecutionDecoder.SCHEMA_ID, ExecutionDecoder.SCHEMA_VERSION)
          .with(
              ExecutionDecoder.TEMPLATE_ID,
              ExecutionDecoder.BLOCK_LENGTH,
              ExecutionDecoder.FillsDecoder.sbeBlockLength());

  private final MessageHeaderDecoder header = new MessageHeaderDecoder();
  private final ExecutionDecoder execution = new ExecutionDecoder();

  /**
   * Checks the whole form, so that what it returns can be relied on.
   *
   * @param buffer that holds the bytes.
   * @param offset where they begin.
   * @param length in bytes.
   * @return the execution, valid until the next call; null if the bytes are none.
   */
  public ExecutionDecoder read(DirectBuffer buffer, int offset, int length) {
    if (FORM.templateId(buffer, offset, length) == MessageForm.NONE) {
      return null;
    }
    execution.wrapAndApplyHeader(buffer, offset, header);
    return hasKnownValues() ? execution : null;
  }

  /**
   * Tells whether the order of an execution buys. Use it instead of {@code side()}, which throws
   * for an unknown value: {@link #read} accepts any side in a rejection.
   *
   * @param execution as returned by {@link #read}.
   * @return false for a sell order, and for a rejection without a side.
   */
  public static boolean isBuy(ExecutionDecoder execution) {
    return execution.sideRaw() == Side.BUY.value();
  }

  private boolean hasKnownValues() {
    int status = execution.statusRaw();
    boolean isRefused = status == ReportStatus.REJECTED.value();
    return status >= ReportStatus.ACCEPTED.value()
        && status <= ReportStatus.RESUMED.value()
        && (isRefused || OperationForm.sideOrNull(execution.sideRaw()) != null)
        && execution.cancelReasonRaw() <= CancelReason.LEVEL_FULL.value()
        && execution.lastRaw() <= BooleanType.YES.value();
  }
}
