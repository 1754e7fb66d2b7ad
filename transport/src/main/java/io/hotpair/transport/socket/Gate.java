package io.hotpair.transport.socket;

import io.hotpair.transport.frame.FrameRejections;
import io.hotpair.transport.keys.DatagramSeal;
import io.hotpair.transport.keys.KeyRing;
import io.hotpair.transport.keys.KnownClient;
import io.hotpair.transport.keys.UnheardSenders;
import io.hotpair.transport.keys.UnheardSenders.Reason;
import io.hotpair.transport.keys.WireKey;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;

/**
 * Signs and filters the datagrams of a driver's sockets. With keys, it accepts only datagrams that
 * are signed with one of the keys. Without keys, it accepts only unsigned datagrams. All sockets of
 * one thread share an instance. It does not allocate.
 */
public final class Gate {
  /** Null without keys. */
  private final KeyRing keys;

  private final DatagramSeal seal;
  private final UnheardSenders unheard;
  private final RejectedDatagrams rejected;
  private KnownClient signer;

  public Gate(KeyRing keys, UnheardSenders unheard, RejectedDatagrams rejected) {
    this.keys = keys;
    this.unheard = unheard;
    this.rejected = rejected;
    seal = keys == null ? null : new DatagramSeal();
  }

  boolean hasKeys() {
    return keys != null;
  }

  /**
   * Returns the bytes to send for a frame: a signed copy, or the frame itself if there are no keys.
   */
  ByteBuffer seal(ByteBuffer frame) {
    return keys == null ? frame : seal.seal(frame, keys.signing());
  }

  /**
   * Signs a frame with the receiving client's key, or with the cluster's key if the receiver is
   * null.
   */
  ByteBuffer seal(ByteBuffer frame, KnownClient receiver) {
    return receiver == null ? seal(frame) : seal.seal(frame, receiver.keys().get(0));
  }

  /**
   * Returns the client that signed the last verified datagram, or null if the cluster's key signed
   * it.
   */
  KnownClient signer() {
    return signer;
  }

  KnownClient client(String name) {
    return keys == null ? null : keys.clients().named(name);
  }

  /** Subtracts the signature that {@link #seal} added from a number of bytes sent. */
  int sent(int bytes) {
    return keys == null ? bytes : Math.max(0, bytes - DatagramSeal.LENGTH);
  }

  /**
   * Returns whether a received datagram is accepted. The signature of an accepted datagram is
   * stripped from the buffer.
   */
  public boolean opens(ByteBuffer datagram, InetSocketAddress source) {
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

  /** Returns whether a verified datagram is well-formed, and counts the datagram if it is not. */
  public boolean isWellFormed(ByteBuffer datagram, InetSocketAddress source) {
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
