package io.hotpair.transport.keys;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.agrona.collections.Long2ObjectHashMap;

/** The clients that have their own keys. Immutable. Lookups do not allocate. */
public final class KnownClients {
  static final KnownClients NONE = new KnownClients(List.of());

  private final List<KnownClient> all;
  private final Long2ObjectHashMap<KnownClient> byKey = new Long2ObjectHashMap<>();
  private final Map<String, KnownClient> byName = new HashMap<>();

  KnownClients(List<KnownClient> all) {
    this.all = all;
    for (KnownClient client : all) {
      byName.put(client.name(), client);
      client.keys().forEach(key -> byKey.put(key.id(), client));
    }
  }

  public List<KnownClient> all() {
    return all;
  }

  public KnownClient withKey(long keyId) {
    return byKey.get(keyId);
  }

  public KnownClient named(String name) {
    return byName.get(name);
  }
}
