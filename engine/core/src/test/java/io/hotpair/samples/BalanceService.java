package io.hotpair.samples;

import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.Outputs;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.engine.service.ServiceContext;
import io.hotpair.engine.service.SnapshotInput;
import io.hotpair.engine.service.SnapshotOutput;
import java.util.SortedMap;
import java.util.TreeMap;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Applies payments (account, amount), and publishes each new balance. A balance can expire. */
public class BalanceService implements ReplicatedService {
  private static final int PAIR_LENGTH = 2 * Long.BYTES;

  private final SortedMap<Long, Long> balances = new TreeMap<>();
  private final UnsafeBuffer frame = new UnsafeBuffer(new byte[PAIR_LENGTH]);
  private ServiceContext context;
  private Outputs outputs;
  private long digest;

  @Override
  public void onStart(ServiceContext serviceContext) {
    context = serviceContext;
    outputs = context.outputs("balances");
  }

  /** Returns the new balance. Throws if it overflows. */
  public long add(long account, long amount) {
    long balance = change(account, amount);
    outputs.buffer().putLong(0, balance);
    outputs.toStream(1, Long.BYTES);
    return balance;
  }

  private long change(long account, long amount) {
    long balance = balances.merge(account, amount, Math::addExact);
    digest += (2 * account + 1) * 0x9e3779b97f4a7c15L * amount;
    return balance;
  }

  public void expireAt(long account, long deadlineNs) {
    context.scheduleTimer(account, deadlineNs);
  }

  @Override
  public void onTimer(long account, long timestampNs) {
    add(account, -balances.get(account));
  }

  @Override
  public int onOperation(Operation operation, MutableDirectBuffer answer) {
    if (operation.length() != PAIR_LENGTH) {
      return 0;
    }
    DirectBuffer buffer = operation.buffer();
    int offset = operation.offset();
    answer.putLong(0, add(buffer.getLong(offset), buffer.getLong(offset + Long.BYTES)));
    return Long.BYTES;
  }

  @Override
  public long digest() {
    return digest;
  }

  @Override
  public void writeSnapshot(SnapshotOutput output) {
    balances.forEach((account, balance) -> {
      frame.putLong(0, account);
      frame.putLong(Long.BYTES, balance);
      output.frame(frame, 0, PAIR_LENGTH);
    });
  }

  @Override
  public void readSnapshot(SnapshotInput input) {
    balances.clear();
    digest = 0;
    while (input.poll(this::readBalance)) {
      // read until no frames remain
    }
  }

  private void readBalance(DirectBuffer buffer, int offset, int length) {
    change(buffer.getLong(offset), buffer.getLong(offset + Long.BYTES));
  }
}
