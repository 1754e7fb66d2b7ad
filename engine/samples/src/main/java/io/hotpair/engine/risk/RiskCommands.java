package io.hotpair.engine.risk;

import io.hotpair.engine.risk.sbe.MessageHeaderEncoder;
import io.hotpair.engine.risk.sbe.QueryExposureEncoder;
import io.hotpair.engine.risk.sbe.SetLimitsEncoder;
import org.agrona.MutableDirectBuffer;

/**
 * Encodes the operations that are specific to the {@link RiskService}. Allocation-free and not
 * thread-safe.
 */
public final class RiskCommands {
  private final MessageHeaderEncoder header = new MessageHeaderEncoder();
  private final SetLimitsEncoder setLimits = new SetLimitsEncoder();
  private final QueryExposureEncoder queryExposure = new QueryExposureEncoder();

  /**
   * Encodes an operation that sets an account's limits. Orders that are already open remain open.
   *
   * @param account a non-negative account id
   * @param maxPosition the maximum long or short position in each symbol
   * @param maxOpenValue the maximum total value of open orders, in units of 1/10,000 of the
   *     currency
   * @return the encoded length in bytes
   */
  public int setLimits(
      MutableDirectBuffer buffer, int offset, long account, long maxPosition, long maxOpenValue) {
    setLimits
        .wrapAndApplyHeader(buffer, offset, header)
        .account(account)
        .maxPosition(maxPosition)
        .maxOpenValue(maxOpenValue);
    return setLimits.limit() - offset;
  }

  /**
   * Encodes a request for an account's limits and exposure. The operation changes no state.
   *
   * @param account a non-negative account id
   * @param symbolId the symbol whose position and open quantities are reported
   * @return the encoded length in bytes
   */
  public int queryExposure(MutableDirectBuffer buffer, int offset, long account, int symbolId) {
    queryExposure.wrapAndApplyHeader(buffer, offset, header).account(account).symbolId(symbolId);
    return queryExposure.limit() - offset;
  }
}
