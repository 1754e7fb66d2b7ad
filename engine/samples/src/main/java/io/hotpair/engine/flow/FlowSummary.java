package io.hotpair.engine.flow;

import java.util.Locale;
import java.util.Optional;

/**
 * What a whole order file holds.
 *
 * @param operations that it stands for.
 * @param skipped events that stand for no operation.
 * @param altered operations that come out otherwise than in the file's market.
 */
public record FlowSummary(long operations, long skipped, long altered) {
  /** What its user should know, if not all of it is played as it was. */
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
