package io.hotpair.transport.keys;

import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/**
 * A client that has its own key. The key is valid only for client messages, for the client's own
 * sessions, and for the owners listed here. Immutable.
 *
 * <p>The client's session ids begin with a prefix derived from the name in its key file. Every node
 * can therefore tell which client a session belongs to, without having seen the session open.
 *
 * @param name the client's name.
 * @param keys the keys that the client may sign with. Nodes use the first key to sign datagrams to
 *     the client.
 * @param owners the owner ids that the client may claim.
 */
public record KnownClient(String name, List<WireKey> keys, List<Owners> owners) {
  /** The number of random low bits in a session id. */
  private static final int RANDOM_BITS = 39;

  /** An inclusive range of the service's owner ids. */
  public record Owners(long first, long last) {}

  /** Copies the lists. */
  public KnownClient {
    keys = List.copyOf(keys);
    owners = List.copyOf(owners);
  }

  /** Returns the prefix of a client's session ids. No two clients may have the same prefix. */
  public static long idsOf(String name) {
    int mixed = name.hashCode() * 0x9E3779B9;
    return (long) (mixed >>> Byte.SIZE) << RANDOM_BITS;
  }

  /**
   * Returns a new session id or subscriber id. If the name is empty, the id is any positive number.
   */
  public static long newId(String name) {
    long random = 1 + ThreadLocalRandom.current().nextLong(Long.MAX_VALUE);
    return name.isEmpty() ? random : idsOf(name) | (random >>> (Long.SIZE - 1 - RANDOM_BITS));
  }

  public boolean hasId(long id) {
    return id >>> RANDOM_BITS << RANDOM_BITS == idsOf(name);
  }

  public boolean mayState(long owner) {
    return owners.stream().anyMatch(each -> owner >= each.first && owner <= each.last);
  }

  public boolean isNamed(String other) {
    return name.equals(other);
  }

  public WireKey find(long keyId) {
    for (int i = 0; i < keys.size(); i++) {
      if (keys.get(i).id() == keyId) {
        return keys.get(i);
      }
    }
    return null;
  }
}
