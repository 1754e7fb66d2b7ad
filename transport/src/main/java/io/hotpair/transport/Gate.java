package io.hotpair.transport;

import io.hotpair.transport.UnheardSenders.Reason;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;

/**
 * What a driver's sockets send and hear: with keys what is signed with one of them, without keys
 * what is not signed. Shared by the sockets of one thread; allocates nothing.
 */
final class Gate {
  /** Null without keys. */
  private final KeyRing keys;

  private final DatagramSeal seal;
  private final UnheardSenders unheard;
  private final RejectedDatagrams rejected;
  private KnownClient signer;

  Gate(KeyRing keys, UnheardSenders unheard, RejectedDatagrams rejected) {
    this.keys = keys;
    this.unheard = unheard;
    this.rejected = rejected;
    seal = keys == null ? null : new DatagramSeal();
  }

  boolean hasKeys() {
    return keys != null;
  }

  /** What to send in place of a frame. */
  ByteBuffer seal(ByteBuffer frame) {
    return keys == null ? frame : seal.seal(frame, keys.signing());
  }

  /** The same for a client with a key of its own; null for one of the pair's processes. */
  ByteBuffer seal(ByteBuffer frame, KnownClient receiver) {
    return receiver == null ? seal(frame) : seal.seal(frame, receiver.keys().get(0));
  }

  /** Who has signed what was opened last; null for one of the pair's processes. */
  KnownClient signer() {
    return signer;
  }

  KnownClient client(String name) {
    return keys == null ? null : keys.clients().named(name);
  }

  /** How much of the frame was sent, of so many bytes that {@link #seal} gave. */
  int sent(int bytes) {
    return keys == null ? bytes : Math.max(0, bytes - DatagramSeal.LENGTH);
  }

  /**
   * Whether a datagram that was read into a buffer is heard; then the buffer has it as it was
   * before it was sealed.
   */
  boolean opens(ByteBuffer datagram, InetSocketAddress source) {
    int length = datagram.position();
    boolean isSealed = DatagramSeal.isSealed(datagram, length);
    if (keys == null && !isSealed) {
      return true;
    }
    long keyId = isSealed ? DatagramSeal.keyId(datagram, length) : 0;
    WireKey key = keys == null ? null : find(keyId);
    if (key != null && isSealed && seal.open(datagram, length, key)) {
      return true;
    }
    signer = null;
    unheard.add(why(isSealed, key), keyId, source);
    return reject(FrameRejections.Reason.SIGNATURE, source);
  }

  /** Whether an opened datagram is well-formed. If not, it is counted. */
  boolean isWellFormed(ByteBuffer datagram, InetSocketAddress source) {
    return DatagramCheck.isWellFormed(datagram) || reject(FrameRejections.Reason.DATAGRAM, source);
  }

  /** Counts a rejected datagram, and returns false. */
  boolean reject(FrameRejections.Reason reason, InetSocketAddress source) {
    rejected.add(reason, source);
    return false;
  }

  private WireKey find(long keyId) {
    WireKey key = keys.find(keyId);
    signer = key == null ? keys.clients().withKey(keyId) : null;
    return signer == null ? key : signer.find(keyId);
  }

  private Reason why(boolean isSealed, WireKey key) {
    if (keys == null) {
      return Reason.OWN_KEY_MISSING;
    }
    if (!isSealed) {
      return Reason.NO_KEY;
    }
    return key == null ? Reason.OTHER_KEY : Reason.FORGED;
  }
}
