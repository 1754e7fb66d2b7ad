package io.hotpair.engine.internal.protocol.watchdog;

import io.hotpair.engine.internal.protocol.identity.SpeakerIds;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The pair's version of the wire, and what keeps it from rising. Sets are of {@link SpeakerIds}.
 *
 * @param next that some process speaks; the same as {@code version} where nothing is waited for.
 * @param away processes that have not said lately what they speak.
 * @param older processes that do not speak the next version.
 */
public record WireAwaited(int version, int next, long away, long older) {
  /** Whether the pair is between two versions, so that each process may have either build. */
  public boolean isWayBackOpen() {
    return next > version;
  }

  /** Who is waited for, and why. */
  public List<String> processes() {
    return speakers(away | older)
        .mapToObj(id -> SpeakerIds.name(id) + (has(away, id) ? " (away)" : " (older build)"))
        .toList();
  }

  /** What is waited for, and what goes on, in one sentence. */
  public String text() {
    String without = String.join(",", speakers(away).mapToObj(SpeakerIds::word).toList());
    String command = "hotpair wire " + next + " --without " + without;
    return "version "
        + next
        + " of the wire waits for "
        + String.join(", ", processes())
        + ", and the way back to the older build is open: until then the pair's version is "
        + version
        + "; start the newer build there"
        + (away == 0
            ? ""
            : "; if who is away is gone for good, run '" + command + "' on this host");
  }

  private static IntStream speakers(long set) {
    return IntStream.range(0, SpeakerIds.LIMIT).filter(id -> has(set, id));
  }

  static boolean has(long set, int speaker) {
    return (set >>> speaker & 1) != 0;
  }
}
