package io.hotpair.engine.internal.watchdog;

import io.hotpair.engine.internal.protocol.identity.Home;
import io.hotpair.engine.internal.protocol.identity.Ledger;
import io.hotpair.engine.internal.protocol.watchdog.RegisterException;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * The part of a register slot other than the view: the register's id, its storage identity, and the
 * cluster metadata. The constructor encodes it in advance, so that a failover, which changes only
 * the view, does not pay for the encoding. Immutable.
 */
final class KeptLedger {
  private static final Home NOWHERE = new Home("", "", "", 0, 0, 0, false, "");

  private final long registerId;
  private final Home home;
  private final Ledger ledger;
  private final byte[] bytes;

  /**
   * Creates and encodes the content.
   *
   * @param home the storage identity with which the register was created, or which an operator
   *     confirmed
   * @throws RegisterException if the content does not fit in a slot
   */
  KeptLedger(long registerId, Home home, Ledger ledger) {
    this.registerId = registerId;
    this.home = home;
    this.ledger = ledger;
    bytes = LedgerCodec.encode(this);
  }

  /** Returns the content for a new register whose storage identity is not known yet. */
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

  boolean hasSameContent(KeptLedger other) {
    return Arrays.equals(bytes, other.bytes);
  }
}
