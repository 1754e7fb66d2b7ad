package io.hotpair.transport.keys;

import java.util.List;

/**
 * The keys of a process. The first key signs outgoing datagrams. All keys are accepted on incoming
 * datagrams, so keys can be rotated one process at a time. Thread-safe.
 */
public final class KeyRing {
  private volatile WireKey[] keys;
  private volatile KnownClients clients = KnownClients.NONE;

  /** Creates a key ring with at least one key. */
  public KeyRing(List<WireKey> keys) {
    set(keys);
  }

  /** Replaces the keys. */
  public void set(List<WireKey> next) {
    if (next.isEmpty()) {
      throw new IllegalArgumentException("a key ring without a key");
    }
    keys = next.toArray(WireKey[]::new);
  }

  /** Replaces the list of clients that have their own keys. */
  public void setClients(List<KnownClient> next) {
    clients = new KnownClients(next);
  }

  public KnownClients clients() {
    return clients;
  }

  /** Returns all accepted keys, starting with the signing key. */
  public List<WireKey> keys() {
    return List.of(keys);
  }

  /** Returns the signing key. */
  public WireKey signing() {
    return keys[0];
  }

  /** Returns the accepted key with the given id, or null if there is none. */
  public WireKey find(long id) {
    for (WireKey key : keys) {
      if (key.id() == id) {
        return key;
      }
    }
    return null;
  }

  @Override
  public String toString() {
    List<WireKey> all = keys();
    return "signs with key "
        + all.get(0)
        + (all.size() > 1 ? ", accepts " + all.subList(1, all.size()) + " as well" : "");
  }
}
