package io.hotpair.engine.orderbook;

import io.hotpair.engine.orderbook.sbe.BooleanType;
import io.hotpair.engine.orderbook.sbe.CancelReason;
import io.hotpair.engine.orderbook.sbe.ExecutionDecoder;
import io.hotpair.engine.orderbook.sbe.MessageHeaderDecoder;
import io.hotpair.engine.orderbook.sbe.ReportStatus;
import io.hotpair.engine.orderbook.sbe.Side;
import org.agrona.DirectBuffer;

/**
 * Decodes the book's {@code executions} stream for downstream components. Allocation-free and not
 * thread-safe.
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
   * Validates and decodes an execution message.
   *
   * @return a decoder that is valid until the next call, or null if the bytes are not a valid
   *     execution
   */
  public ExecutionDecoder read(DirectBuffer buffer, int offset, int length) {
    if (FORM.templateId(buffer, offset, length) == MessageForm.NONE) {
      return null;
    }
    execution.wrapAndApplyHeader(buffer, offset, header);
    return hasKnownValues() ? execution : null;
  }

  /**
   * Returns whether an execution belongs to a buy order. Use this method instead of {@code side()},
   * which throws for an unknown value. A rejection can have an unknown side, even after {@link
   * #read} has accepted it.
   *
   * @param execution a result of {@link #read}
   * @return false for a sell order, and for a rejection without a side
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
