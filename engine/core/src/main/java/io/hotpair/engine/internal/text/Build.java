package io.hotpair.engine.internal.text;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;

/**
 * Identifies a build of Hotpair.
 *
 * @param commit the abbreviated commit, with {@code .dirty} if tracked files differed from it.
 */
public record Build(String version, String commit) {
  private static final String UNKNOWN = "unknown";

  /** The running build. It is unknown if a repackaged jar has lost the resource. */
  public static final Build CURRENT = load();

  private static Build load() {
    try (InputStream text = Build.class.getResourceAsStream("/io/hotpair/engine/build")) {
      return parse(text == null ? "" : new String(text.readAllBytes(), StandardCharsets.UTF_8));
    } catch (IOException e) {
      return parse("");
    }
  }

  /** Reads what {@link #toString} returns. Any other text is an unknown build. */
  public static Build parse(String text) {
    int plus = text.lastIndexOf('+');
    return plus < 0
        ? new Build(UNKNOWN, UNKNOWN)
        : new Build(text.substring(0, plus), text.substring(plus + 1).strip());
  }

  @Override
  public String toString() {
    return version.equals(UNKNOWN) ? UNKNOWN : version + "+" + commit;
  }
}
