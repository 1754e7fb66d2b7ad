package io.hotpair.engine.internal.client;

import io.hotpair.fuzz.Target;
import java.util.List;

/** Fuzz target for a subscriber's position file. */
public final class ClientTargets {
  private ClientTargets() {}

  public static List<Target> all() {
    return List.of(
        Target.ofFile(
            "position-file",
            IllegalArgumentException.class,
            file -> new PositionFile(file, "pair/trades").close(),
            Target.texts("9000000000000000042 0000000000000000003 pair/trades\n")));
  }
}
