package io.hotpair.engine.internal.host;

import io.hotpair.transport.keys.KnownClient;
import io.hotpair.transport.keys.KnownClient.Owners;
import io.hotpair.transport.keys.WireKey;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Parses the file that lists the clients with their own keys. Each line has a client's name and
 * key, as in the client's own key file, followed by the owners that the client may act for. Owners
 * are written like {@code 1-999,2001}, as {@code *} for all owners, or left empty for none. A
 * client has two lines during key rotation.
 */
public final class ClientKeysFile {
  private static final String ALL = "*";

  private ClientKeysFile() {}

  /**
   * Reads the clients from the file.
   *
   * @throws IllegalArgumentException if the file is invalid; the message names the file, the
   *     problem and the remedy
   */
  public static List<KnownClient> read(Path file) {
    Map<String, List<WireKey>> keys = new LinkedHashMap<>();
    Map<String, List<Owners>> owners = new HashMap<>();
    for (String line : KeyFile.secretLines(file)) {
      String[] parts = line.split("\\s+", 3);
      require(parts.length > 1, file, "has a line without a name before its key");
      WireKey key = KeyFile.key(file, parts[0] + " " + parts[1]);
      keys.computeIfAbsent(key.owner(), name -> new ArrayList<>()).add(key);
      owners
          .computeIfAbsent(key.owner(), name -> new ArrayList<>())
          .addAll(ownersOf(file, key.owner(), parts.length > 2 ? parts[2].strip() : ""));
    }
    requireDistinct(file, keys);
    return keys.entrySet().stream()
        .map(each -> new KnownClient(each.getKey(), each.getValue(), owners.get(each.getKey())))
        .toList();
  }

  private static void requireDistinct(Path file, Map<String, List<WireKey>> keys) {
    Set<Long> ids = new HashSet<>();
    Map<Long, String> names = new HashMap<>();
    keys.forEach((name, own) -> {
      own.forEach(key ->
          require(
              ids.add(key.id()),
              file,
              "lists key " + key + " twice; each client needs its own key"));
      String other = names.put(KnownClient.idsOf(name), name);
      require(
          other == null,
          file,
          "has clients "
              + name
              + " and "
              + other
              + ", whose session ids would collide. Rename one of them");
    });
  }

  private static List<Owners> ownersOf(Path file, String name, String text) {
    List<Owners> owners = new ArrayList<>();
    for (String part : text.isEmpty() ? new String[0] : text.split("\\s*,\\s*")) {
      boolean isAll = part.equals(ALL);
      require(
          isAll || part.matches("[0-9]{1,18}(-[0-9]{1,18})?"),
          file,
          "has invalid owners '"
              + part
              + "' for client "
              + name
              + "; write them like 1-999,2001, or *");
      String[] ends = part.split("-");
      owners.add(
          isAll
              ? new Owners(0, Long.MAX_VALUE)
              : new Owners(Long.parseLong(ends[0]), Long.parseLong(ends[ends.length - 1])));
    }
    return owners;
  }

  private static void require(boolean isRight, Path file, String what) {
    if (!isRight) {
      throw new IllegalArgumentException(file + " " + what);
    }
  }
}
