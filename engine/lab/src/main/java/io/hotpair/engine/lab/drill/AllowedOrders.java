package io.hotpair.engine.lab.drill;

import io.hotpair.engine.flow.OperationSource;
import io.hotpair.engine.flow.SourceFilter;
import io.hotpair.engine.risk.RiskCommands;
import io.hotpair.engine.risk.RiskService;
import org.agrona.MutableDirectBuffer;

/**
 * Inserts operations at the start of an order flow that give every account the maximum risk limits.
 * Without these limits, the risk service would reject the order sizes of real flows, and nothing
 * would trade.
 */
final class AllowedOrders extends SourceFilter {
  private final int accounts;
  private final RiskCommands commands = new RiskCommands();
  private int allowed;

  /** Creates the filter for the accounts 1 to {@code accounts}. */
  AllowedOrders(OperationSource source, int accounts) {
    super(source);
    this.accounts = accounts;
  }

  @Override
  public int next(MutableDirectBuffer into, int offset) {
    if (allowed == accounts) {
      return source.next(into, offset);
    }
    allowed++;
    long limit = RiskService.GREATEST_LIMIT;
    return commands.setLimits(into, offset, allowed, limit, limit);
  }
}
