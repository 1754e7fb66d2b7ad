package io.hotpair.engine.clearing;

import java.util.Comparator;
import java.util.List;
import org.agrona.collections.Long2ObjectHashMap;

/**
 * The entire replicated state of the clearing service. All changes go through this class, which
 * updates the digest incrementally.
 */
final class Ledger {
  private final Long2ObjectHashMap<Account> accounts = new Long2ObjectHashMap<>();

  /** The sum of the balances' hashes, which does not depend on the order of the updates. */
  private long digest;

  long digest() {
    return digest;
  }

  /**
   * Returns an account for reading. For an unknown id, returns an empty account without storing it.
   */
  Account peek(long id) {
    Account account = accounts.get(id);
    return account == null ? new Account(id) : account;
  }

  /** Returns all accounts, sorted by id. This method allocates, so use it only for snapshots. */
  List<Account> accounts() {
    return accounts.values().stream().sorted(Comparator.comparingLong(Account::id)).toList();
  }

  /** Books a trade. The buyer and the seller may be the same account. */
  void trade(long buyer, long seller, int symbolId, long price, long quantity) {
    long valueHigh = Math.multiplyHigh(price, quantity);
    long valueLow = price * quantity;
    Account buying = account(buyer);
    add(buying.position(symbolId), 0, quantity);
    subtract(buying.money(), valueHigh, valueLow);
    Account selling = account(seller);
    subtract(selling.position(symbolId), 0, quantity);
    add(selling.money(), valueHigh, valueLow);
  }

  /** Restores a balance from a snapshot. */
  void restore(long id, int symbolId, long high, long low) {
    Account account = account(id);
    add(symbolId == Balance.MONEY ? account.money() : account.position(symbolId), high, low);
  }

  private Account account(long id) {
    return accounts.computeIfAbsent(id, Account::new);
  }

  private void add(Balance balance, long high, long low) {
    digest -= balance.hash();
    balance.add(high, low);
    digest += balance.hash();
  }

  private void subtract(Balance balance, long high, long low) {
    digest -= balance.hash();
    balance.subtract(high, low);
    digest += balance.hash();
  }
}
