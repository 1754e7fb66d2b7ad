package io.hotpair.engine.flow;

import io.hotpair.engine.service.Sender;
import io.hotpair.engine.session.SessionName;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Collects the senders of some operations, and checks that one cluster can have them all. */
public final class SenderList {
  /**
   * Replaces a length in a file of operations. A session name and a key's name follow, and apply to
   * all later operations.
   */
  public static final int MARKER = -2;

  private final Set<Sender> senders = new LinkedHashSet<>();
  private final Map<String, Sender> byName = new HashMap<>();

  /**
   * Adds a sender, unless it is known.
   *
   * @throws IllegalArgumentException if a cluster would refuse the sender's session
   */
  public void add(Sender sender) {
    if (!senders.add(sender)) {
      return;
    }
    Sender other = sender.name().isEmpty() ? null : byName.put(sender.name(), sender);
    if (other != null) {
      throw new IllegalArgumentException(
          "the senders "
              + other
              + " and "
              + sender
              + " share a name. Use each name with only one key");
    }
    if (senders.size() > SessionName.MAX_NAMES) {
      throw new IllegalArgumentException(
          "there are too many senders. Use at most " + SessionName.MAX_NAMES);
    }
  }

  List<Sender> toList() {
    return senders.equals(Set.of(Sender.ANONYMOUS)) ? List.of() : List.copyOf(senders);
  }
}
