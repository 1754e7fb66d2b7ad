package io.hotpair.engine.clearing;

import java.util.Comparator;
import java.util.List;
import org.agrona.collections.Int2ObjectHashMap;

/** An account's cash balance and positions. */
final class Account {
  private final long id;
  private final Balance money;
  private final Int2ObjectHashMap<Balance> positions = new Int2ObjectHashMap<>();

  Account(long id) {
    this.id = id;
    money = new Balance(id, Balance.MONEY);
  }

  long id() {
    return id;
  }

  Balance money() {
    return money;
  }

  /**
   * Returns the position in a symbol. Creating it on first use does not change the visible state.
   */
  Balance position(int symbolId) {
    Balance position = positions.get(symbolId);
    if (position == null) {
      position = new Balance(id, symbolId);
      positions.put(symbolId, position);
    }
    return position;
  }

  /**
   * Returns the non-zero positions, sorted by symbol. This method allocates, so use it only for
   * queries and snapshots.
   */
  List<Balance> positions() {
    return positions.values().stream()
        .filter(position -> !position.isZero())
        .sorted(Comparator.comparingInt(Balance::symbolId))
        .toList();
  }
}
