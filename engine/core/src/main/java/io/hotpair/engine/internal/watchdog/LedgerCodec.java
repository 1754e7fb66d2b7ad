package io.hotpair.engine.internal.watchdog;

import io.hotpair.engine.internal.protocol.identity.Home;
import io.hotpair.engine.internal.protocol.identity.Ledger;
import io.hotpair.engine.internal.protocol.identity.Seat;
import io.hotpair.engine.internal.protocol.identity.Terms;
import io.hotpair.engine.internal.protocol.watchdog.RegisterException;
import io.hotpair.engine.protocol.Member;
import java.nio.BufferOverflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Encodes and decodes a {@link KeptLedger} in a register slot. A repeated string is stored as a
 * reference to its first occurrence. Processes on one host share most of their strings, so this
 * makes room for 16 nodes.
 */
final class LedgerCodec {
  /**
   * The offset in the slot, which leaves room for the largest possible lists of members and former
   * members.
   */
  static final int OFFSET = 512;

  private static final int MAX_LENGTH = RegisterLayout.PAGE_LENGTH - OFFSET;

  /**
   * The label lengths to try. Labels are only for display, so they are truncated if space is short.
   */
  private static final int[] LABEL_LENGTHS = {200, 80, 30, 0};

  private final ByteBuffer bytes;
  private final int labelLength;
  private final Map<String, Integer> positions = new HashMap<>();

  private LedgerCodec(ByteBuffer bytes, int labelLength) {
    this.bytes = bytes;
    this.labelLength = labelLength;
  }

  /**
   * Encodes the content.
   *
   * @throws RegisterException if it does not fit in a slot even without labels
   */
  static byte[] encode(KeptLedger kept) {
    for (int labelLength : LABEL_LENGTHS) {
      ByteBuffer bytes = RegisterLayout.buffer(MAX_LENGTH);
      try {
        new LedgerCodec(bytes, labelLength).put(kept);
        return Arrays.copyOf(bytes.array(), bytes.position());
      } catch (BufferOverflowException e) {
        // Retry with shorter labels.
      }
    }
    throw new RegisterException(
        "the register has no room for "
            + kept.ledger().seats().size()
            + " node registrations. Use shorter host names, or IP addresses");
  }

  private void put(KeptLedger kept) {
    Ledger ledger = kept.ledger();
    bytes.putLong(kept.registerId());
    put(kept.home());
    bytes.putLong(ledger.lastIncarnation()).putLong(ledger.followedId());
    bytes.putInt(ledger.forcedNodeId());
    put(ledger.terms());
    bytes.putInt(ledger.seats().size());
    for (Seat seat : ledger.seats()) {
      bytes.putInt(seat.member().nodeId()).putLong(seat.member().incarnation());
      put(seat.home());
    }
    bytes.putInt(ledger.wireVersion());
  }

  private void put(Terms terms) {
    bytes.put((byte) (terms == null ? 0 : 1));
    if (terms != null) {
      bytes.putInt(terms.operationMaxLength()).putInt(terms.sessionWindow());
      bytes.putLong(terms.digestInterval());
    }
  }

  private void put(Home home) {
    put(home.machineId());
    put(home.bootId());
    put(home.address());
    bytes.putLong(home.fileSystem()).putLong(home.inode()).putLong(home.volumeId());
    bytes.put((byte) (home.isVolumeSingle() ? 1 : 0));
    String label = home.label();
    put(label.length() > labelLength ? label.substring(0, labelLength) : label);
  }

  private void put(String text) {
    Integer position = positions.putIfAbsent(text, bytes.position());
    if (position != null) {
      bytes.putShort((short) ~position);
    } else {
      byte[] encoded = text.getBytes(StandardCharsets.UTF_8);
      bytes.putShort((short) encoded.length).put(encoded);
    }
  }

  /** Decodes the content from a slot's page. */
  static KeptLedger read(ByteBuffer slot) {
    ByteBuffer bytes =
        slot.position(OFFSET).limit(RegisterLayout.end(slot)).slice().order(slot.order());
    long registerId = bytes.getLong();
    Home home = home(bytes);
    long lastIncarnation = bytes.getLong();
    long followedId = bytes.getLong();
    int forcedNodeId = bytes.getInt();
    Terms terms =
        bytes.get() == 0 ? null : new Terms(bytes.getInt(), bytes.getInt(), bytes.getLong());
    List<Seat> seats = new ArrayList<>();
    for (int i = bytes.getInt(); i > 0; i--) {
      seats.add(new Seat(new Member(bytes.getInt(), bytes.getLong()), home(bytes)));
    }
    // Earlier releases did not write this field.
    int wireVersion = bytes.hasRemaining() ? bytes.getInt() : 0;
    return new KeptLedger(
        registerId,
        home,
        new Ledger(
            lastIncarnation, terms, List.copyOf(seats), followedId, forcedNodeId, wireVersion));
  }

  private static Home home(ByteBuffer bytes) {
    return new Home(
        text(bytes),
        text(bytes),
        text(bytes),
        bytes.getLong(),
        bytes.getLong(),
        bytes.getLong(),
        bytes.get() == 1,
        text(bytes));
  }

  private static String text(ByteBuffer bytes) {
    int length = bytes.getShort();
    if (length < 0) {
      // A reference leads to the text itself, never to another reference, so it cannot loop.
      ByteBuffer first = bytes.duplicate().order(bytes.order()).position(~length);
      return text(first, first.getShort());
    }
    return text(bytes, length);
  }

  private static String text(ByteBuffer bytes, int length) {
    if (length < 0) {
      throw new IllegalArgumentException("a text has the length " + length);
    }
    byte[] encoded = new byte[length];
    bytes.get(encoded);
    return new String(encoded, StandardCharsets.UTF_8);
  }
}
