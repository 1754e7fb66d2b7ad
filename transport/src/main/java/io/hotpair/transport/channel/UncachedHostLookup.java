package io.hotpair.transport.channel;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.InetAddress;
import java.net.UnknownHostException;

/**
 * Resolves host names with the JVM's resolver, but without its cache. That cache keeps an address
 * for 30 s and a failure for 10 s, so a host that returns with a new address would be unreachable
 * for that long. Hotpair does not change the cache settings, because they apply to the whole JVM.
 *
 * <p>The JDK has no public method that bypasses the cache. If the internal method is not
 * accessible, lookups use the cache. Thread-safe. A lookup blocks for as long as the name server
 * takes.
 */
public final class UncachedHostLookup {
  /** The JDK's internal lookup method, or null if it is not accessible. */
  private static final Method RESOLVE = findResolve();

  private UncachedHostLookup() {}

  /**
   * Resolves a host.
   *
   * @param host a name or an IP address.
   * @return at least one address.
   * @throws UnknownHostException if the host has none.
   */
  public static InetAddress[] addressesOf(String host) throws UnknownHostException {
    if (RESOLVE == null || host.isEmpty() || HostEndpoints.isLiteral(host)) {
      return InetAddress.getAllByName(host);
    }
    try {
      return (InetAddress[]) RESOLVE.invoke(null, host);
    } catch (InvocationTargetException e) {
      if (e.getCause() instanceof UnknownHostException unknown) {
        throw unknown;
      }
      return InetAddress.getAllByName(host);
    } catch (IllegalAccessException e) {
      return InetAddress.getAllByName(host);
    }
  }

  /** Returns whether lookups bypass the cache in this JVM. */
  static boolean isAvailable() {
    return RESOLVE != null;
  }

  private static Method findResolve() {
    try {
      Method method =
          InetAddress.class.getDeclaredMethod("getAddressesFromNameService", String.class);
      boolean isUsable = method.getReturnType() == InetAddress[].class && method.trySetAccessible();
      return isUsable ? method : null;
    } catch (NoSuchMethodException e) {
      return null;
    }
  }
}
