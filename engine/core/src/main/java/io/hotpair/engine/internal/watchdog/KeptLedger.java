package io.hotpair.engine.internal.watchdog;

import io.hotpair.engine.internal.protocol.identity.Home;
import io.hotpair.engine.internal.protocol.identity.Ledger;
import io.hotpair.engine.internal.protocol.watchdog.RegisterException;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * What a slot holds beside the view. Its bytes are made with it: a failover, which changes the view
 * only, must not wait for that. Immutable.
 */
final class KeptLedger {
  private static final Home NOWHERE = new Home("", "", "", 0, 0, 0, false, "");

  private final long registerId;
  private final Home home;
  private final Ledger ledger;
  private final byte[] bytes;

  /**
   * The home is where the register was made, or what an operator confirmed.
   *
   * @throws RegisterException if that is more than a slot can hold.
   */
  KeptLedger(long registerId, Home home, Ledger ledger) {
    this.registerId = registerId;
    this.home = home;
    this.ledger = ledger;
    bytes = LedgerCodec.encode(this);
  }

  /** Of a register that is to be made, whose home is to be found. */
  static KeptLedger ofNew(long registerId, Ledger ledger) {
    return new KeptLedger(registerId, NOWHERE, ledger);
  }

  KeptLedger with(Ledger next) {
    return new KeptLedger(registerId, home, next);
  }

  KeptLedger at(Home next) {
    return new KeptLedger(registerId, next, ledger);
  }

  long registerId() {
    return registerId;
  }

  Home home() {
    return home;
  }

  Ledger ledger() {
    return ledger;
  }

  void putInto(ByteBuffer page) {
    page.put(bytes);
  }

  boolean saysAs(KeptLedger other) {
    return Arrays.equals(bytes, other.bytes);
  }
}
