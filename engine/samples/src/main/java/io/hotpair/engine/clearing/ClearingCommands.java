package io.hotpair.engine.clearing;

import io.hotpair.engine.clearing.sbe.MessageHeaderEncoder;
import io.hotpair.engine.clearing.sbe.QueryAccountEncoder;
import org.agrona.MutableDirectBuffer;

/** Encodes operations for the {@link ClearingService}. Allocation-free and not thread-safe. */
public final class ClearingCommands {
  /** The account that holds the trades of orders without an owner. */
  public static final long NO_ACCOUNT = QueryAccountEncoder.accountNullValue();

  private final MessageHeaderEncoder header = new MessageHeaderEncoder();
  private final QueryAccountEncoder queryAccount = new QueryAccountEncoder();

  /**
   * Encodes a request for an account's cash balance and positions. The operation changes no state.
   *
   * @param account an account id, or {@link #NO_ACCOUNT}
   * @param fromSymbolId 0 for the first page, otherwise the {@code nextSymbolId} of the previous
   *     page
   * @return the encoded length in bytes
   */
  public int queryAccount(MutableDirectBuffer buffer, int offset, long account, int fromSymbolId) {
    queryAccount
        .wrapAndApplyHeader(buffer, offset, header)
        .account(account)
        .fromSymbolId(fromSymbolId);
    return queryAccount.limit() - offset;
  }
}
