package io.hotpair.engine.internal.host;

import io.hotpair.fuzz.Target;
import java.util.List;

/** Fuzz targets for key files. */
public final class KeyTargets {
  private static final String FIRST = "0123456789abcdef".repeat(4);
  private static final String SECOND = "FEDCBA9876543210".repeat(4);

  private KeyTargets() {}

  public static List<Target> all() {
    return List.of(
        Target.ofFile(
            "key-file",
            IllegalArgumentException.class,
            KeyFile::read,
            Target.texts("# comment\n" + FIRST + "\ndesk " + SECOND + "\n")),
        Target.ofFile(
            "client-keys",
            IllegalArgumentException.class,
            ClientKeysFile::read,
            Target.texts("desk " + FIRST + " 1-999, 2001\nrisk " + SECOND + " *\n")));
  }
}
