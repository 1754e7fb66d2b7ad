package io.hotpair.engine.lab.drill.proof;

import io.hotpair.engine.clearing.ClearingCodec;
import io.hotpair.engine.clearing.ClearingCommands;
import io.hotpair.engine.clearing.sbe.MessageHeaderDecoder;
import io.hotpair.engine.clearing.sbe.StatementDecoder;
import io.hotpair.engine.kernel.state.BytesOperation;
import io.hotpair.engine.orderbook.ExecutionReader;
import io.hotpair.engine.orderbook.sbe.ExecutionDecoder;
import io.hotpair.engine.orderbook.sbe.Side;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.journal.record.OutputRecord;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.agrona.ExpandableArrayBuffer;

/**
 * Checks the clearing component against the trades of the matching component. Every account's
 * positions and money must match exactly.
 */
public final class AccountsProof implements OutputSink {
  private final long streamId;
  private final ExecutionReader reader = new ExecutionReader();
  private final Map<Long, Holdings> accounts = new TreeMap<>();
  private final List<String> problems = new ArrayList<>();
  private long trades;

  /** An account's money, and its positions by symbol. */
  private static final class Holdings {
    private final Map<Integer, BigInteger> positions = new HashMap<>();
    private BigInteger money = BigInteger.ZERO;

    void add(int symbolId, long quantity, BigInteger paid) {
      positions.merge(symbolId, BigInteger.valueOf(quantity), BigInteger::add);
      money = money.subtract(paid);
    }

    /**
     * Returns the nonzero positions, because the clearing service omits positions that are zero.
     */
    Map<Integer, BigInteger> open() {
      Map<Integer, BigInteger> open = new TreeMap<>(positions);
      open.values().removeIf(position -> position.signum() == 0);
      return open;
    }
  }

  /**
   * Creates the checker.
   *
   * @param streamId the id of the matching component's executions stream
   * @param accountCount the number of accounts, which are numbered from 1
   */
  public AccountsProof(long streamId, int accountCount) {
    this.streamId = streamId;
    for (long account = 1; account <= accountCount; account++) {
      accounts.put(account, new Holdings());
    }
  }

  @Override
  public void onOutput(OutputRecord output) {
    if (output.stream() != streamId) {
      return;
    }
    ExecutionDecoder execution = reader.read(output.buffer(), output.offset(), output.length());
    boolean isBuy = execution.side() == Side.BUY;
    int symbolId = execution.symbolId();
    long taker = execution.owner();
    for (ExecutionDecoder.FillsDecoder fill : execution.fills()) {
      long quantity = isBuy ? fill.quantity() : -fill.quantity();
      BigInteger paid = BigInteger.valueOf(fill.price()).multiply(BigInteger.valueOf(quantity));
      holdings(taker).add(symbolId, quantity, paid);
      holdings(fill.makerOwner()).add(symbolId, -quantity, paid.negate());
      trades++;
    }
  }

  private Holdings holdings(long account) {
    return accounts.computeIfAbsent(account, any -> new Holdings());
  }

  /** Queries the clearing service for every account, and records any mismatch. */
  public void compare(ReplicatedService clearing) {
    accounts.forEach((account, traded) -> {
      Holdings cleared = ask(clearing, account);
      compare(account, "money", cleared.money, traded.money);
      compare(account, "positions", cleared.open(), traded.open());
    });
  }

  private void compare(long account, String what, Object cleared, Object traded) {
    if (!cleared.equals(traded)) {
      String has = what + " " + cleared + " for account " + account;
      problems.add("clearing has " + has + ", but matching traded " + traded);
    }
  }

  private static Holdings ask(ReplicatedService clearing, long account) {
    Holdings holdings = new Holdings();
    ClearingCommands commands = new ClearingCommands();
    ExpandableArrayBuffer query = new ExpandableArrayBuffer();
    ExpandableArrayBuffer answer = new ExpandableArrayBuffer();
    BytesOperation operation = new BytesOperation();
    StatementDecoder statement = new StatementDecoder();
    MessageHeaderDecoder header = new MessageHeaderDecoder();
    int from = 0;
    while (from >= 0) {
      int length = commands.queryAccount(query, 0, account, from);
      clearing.onOperation(operation.wrap(query, 0, length), answer);
      statement.wrapAndApplyHeader(answer, 0, header);
      from = statement.nextSymbolId();
      holdings.money = ClearingCodec.number(statement.money());
      for (StatementDecoder.PositionsDecoder position : statement.positions()) {
        holdings.positions.put(position.symbolId(), ClearingCodec.number(position.position()));
      }
    }
    return holdings;
  }

  public List<String> problems() {
    return trades == 0 ? List.of("nothing was traded") : problems;
  }

  public long trades() {
    return trades;
  }

  public String text() {
    return String.format(
        Locale.ROOT,
        "%,d trades of %d accounts, %s",
        trades,
        accounts.size(),
        problems.isEmpty() ? "all cleared exactly" : "NOT cleared as they were traded");
  }
}
