package io.hotpair.transport.socket;

import io.aeron.driver.NetworkPublication;
import io.hotpair.transport.TransportException;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.ArrayList;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.LangUtil;

/**
 * Completes and sends the bursts that a driver's streams have begun. Aeron's sender takes one
 * datagram from each stream in a duty cycle, so this class runs after each cycle. Use it only on
 * the sender thread. It does not allocate in the steady state.
 */
public final class Bursts {
  /** Aeron has no API to serve one stream. {@code SupportedLibraries} fixes its version. */
  private static final MethodHandle SEND =
      find("send", MethodType.methodType(int.class, long.class));

  private static final MethodHandle MTU_LENGTH =
      find("mtuLength", MethodType.methodType(int.class));

  final Segments segments = new Segments();
  private final ArrayList<Burst> begun = new ArrayList<>();
  private final AtomicLong total = new AtomicLong();
  private final boolean areAllowed;

  /** Without offloads, no stream begins a burst. */
  public Bursts(boolean hasOffloads) {
    areAllowed = hasOffloads;
  }

  private static MethodHandle find(String name, MethodType type) {
    try {
      return MethodHandles.privateLookupIn(NetworkPublication.class, MethodHandles.lookup())
          .findVirtual(NetworkPublication.class, name, type);
    } catch (ReflectiveOperationException e) {
      throw new TransportException("this version of Aeron is not supported: " + e, e);
    }
  }

  /** Does for one stream what the sender's duty cycle does, and returns the number of bytes. */
  static int serve(NetworkPublication publication, long nowNs) {
    try {
      return (int) SEND.invokeExact(publication, nowNs);
    } catch (Throwable e) {
      LangUtil.rethrowUnchecked(e);
      return 0;
    }
  }

  static int mtuOf(NetworkPublication publication) {
    try {
      return (int) MTU_LENGTH.invokeExact(publication);
    } catch (Throwable e) {
      throw new IllegalStateException("a getter has failed", e);
    }
  }

  /** Returns whether a stream may begin a burst. */
  boolean areAllowed() {
    return areAllowed && UdpCalls.areAvailable();
  }

  void onBegun(Burst burst) {
    begun.add(burst);
  }

  void onClosed(Burst burst) {
    begun.remove(burst);
  }

  /**
   * Sends the bursts, and returns how many. One whose socket is full waits for the next call, and
   * is then tried before later ones.
   */
  public int send() {
    int sent = 0;
    for (int i = 0; i < begun.size(); ) {
      Burst burst = begun.get(i);
      burst.fill();
      if (burst.stream.send(burst)) {
        total.setRelease(total.getPlain() + (burst.count() > 1 ? 1 : 0));
        burst.clear();
        begun.remove(i);
        sent++;
      } else {
        i++;
      }
    }
    return sent;
  }

  /** Returns how many bursts of several datagrams were sent so far. Thread-safe. */
  public long sent() {
    return total.getAcquire();
  }
}
