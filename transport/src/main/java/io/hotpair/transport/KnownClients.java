package io.hotpair.transport;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.agrona.collections.Long2ObjectHashMap;

/** The clients that have their own keys. Immutable. Lookups do not allocate. */
final class KnownClients {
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

  List<KnownClient> all() {
    return all;
  }

  KnownClient withKey(long keyId) {
    return byKey.get(keyId);
  }

  KnownClient named(String name) {
    return byName.get(name);
  }
}
