package io.hotpair.benchmarks.micro;

import io.hotpair.transport.keys.WireKey;
import java.security.DigestException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import javax.crypto.Mac;
import javax.crypto.ShortBufferException;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/**
 * Compares two ways to compute a datagram's HMAC-SHA-256 with the JDK. Run it with {@code -prof gc}
 * to see why the media driver's sockets avoid {@link Mac}.
 */
@State(Scope.Thread)
public class SignatureBenchmark extends NanosBenchmark {
  private static final int BLOCK = 64;

  /** The datagram length in bytes: a single operation, or a full datagram. */
  @Param({"128", "1376"})
  private int length;

  private final Mac mac = new WireKey("", new byte[WireKey.LENGTH]).newMac();
  private final byte[] outer = new byte[BLOCK + WireKey.LENGTH];
  private final byte[] tag = new byte[WireKey.LENGTH];
  private byte[] inner;
  private MessageDigest sha256;

  /** Allocates the datagram, preceded by one block for the key. */
  @Setup
  public void makeDatagram() throws NoSuchAlgorithmException {
    inner = new byte[BLOCK + length];
    sha256 = MessageDigest.getInstance("SHA-256");
  }

  /** Computes the HMAC with the standard {@link Mac} class. */
  @Benchmark
  public byte mac() throws ShortBufferException {
    mac.update(inner, BLOCK, length);
    mac.doFinal(tag, 0);
    return tag[0];
  }

  /** Computes the HMAC with two digests, as defined in RFC 2104. */
  @Benchmark
  public byte digests() throws DigestException {
    sha256.update(inner, 0, inner.length);
    sha256.digest(outer, BLOCK, WireKey.LENGTH);
    sha256.update(outer, 0, outer.length);
    sha256.digest(tag, 0, tag.length);
    return tag[0];
  }
}
