package io.hotpair.engine.flow;

import java.util.Locale;
import java.util.Optional;

/**
 * A summary of an order file's content.
 *
 * @param operations the number of operations that the file produces
 * @param skipped the number of events that produce no operation
 * @param altered the number of operations whose outcome differs from the recorded market
 */
public record FlowSummary(long operations, long skipped, long altered) {
  /** Returns a warning for the user if any events are skipped or altered. */
  Optional<String> remark() {
    if (skipped == 0 && altered == 0) {
      return Optional.empty();
    }
    return Optional.of(
        String.format(
            Locale.ROOT,
            "%,d operations; %,d have another outcome than in the recorded market (a trade outside"
                + " price-time priority becomes a reduction of its order); %,d events are skipped"
                + " (hidden trades, auctions, trades of orders from before the file)",
            operations,
            altered,
            skipped));
  }
}
