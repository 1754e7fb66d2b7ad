package io.hotpair.engine.operator.shadow;

import io.hotpair.engine.internal.text.ServiceCodec;
import io.hotpair.engine.kernel.state.LinkSession;
import io.hotpair.journal.record.RecordFlyweight;
import java.io.PrintWriter;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.agrona.DirectBuffer;
import org.agrona.collections.Int2ObjectHashMap;

/** Collects differences and timings of two builds, for each kind of operation. Not thread-safe. */
final class OperationStats {
  private static final double NS_PER_US = 1_000;

  /**
   * The number of initial operations of each kind that are not timed, because their code is not
   * JIT-compiled yet.
   */
  private static final long COLD = 10_000;

  /** Extracts the operation's kind, which is the first value in the codec's JSON. */
  private static final Pattern NAME = Pattern.compile("\\{\"(?!hex)[^\"]+\":\"([^\"]+)\".*");

  /** A user's describer may put an id first, instead of the kind. */
  private static final int MAX_KINDS = 256;

  private final ServiceCodec codec;

  /**
   * Whether the first four bytes determine the kind, as in the samples, so that it can be cached.
   */
  private final boolean hasHeaders;

  private final Int2ObjectHashMap<String> names = new Int2ObjectHashMap<>();
  private final Map<String, Kind> kinds = new TreeMap<>();

  private static final class Kind {
    private long count;
    private long different;
    private long presentNs;
    private long nextNs;
    private long nextBytes;

    void add(ShadowBuild present, ShadowBuild next, boolean isDifferent) {
      count++;
      different += isDifferent ? 1 : 0;
      if (count > COLD) {
        presentNs += present.tookNs();
        nextNs += next.tookNs();
        nextBytes += next.allocatedBytes();
      }
    }

    String row(String kind) {
      String start = String.format(Locale.ROOT, "%-24s %,12d %,10d", kind, count, different);
      long timed = count - COLD;
      return timed <= 0
          ? start + "   too few to time"
          : String.format(
              Locale.ROOT,
              "%s %12.2f %12.2f %8.2f %12.0f",
              start,
              presentNs / NS_PER_US / timed,
              nextNs / NS_PER_US / timed,
              (double) nextNs / presentNs,
              (double) nextBytes / timed);
    }
  }

  OperationStats(ServiceCodec codec, boolean hasHeaders) {
    this.hasHeaders = hasHeaders;
    this.codec = codec;
  }

  /** Records an operation that both builds have applied. */
  void add(RecordFlyweight record, ShadowBuild present, ShadowBuild next, boolean isDifferent) {
    int length = LinkSession.operationLength(record.sessionId(), record.payloadLength());
    String name = nameOf(record.buffer(), record.payloadOffset(), length);
    kinds.computeIfAbsent(name, unknown -> new Kind()).add(present, next, isDifferent);
  }

  void print(PrintWriter out) {
    String heads = "%-24s %12s %10s %12s %12s %8s %12s%n";
    out.printf(
        Locale.ROOT,
        heads,
        "operations",
        "count",
        "differ",
        "present µs",
        "new µs",
        "ratio",
        "new bytes");
    kinds.forEach((name, kind) -> out.println(kind.row(name)));
    if (kinds.isEmpty()) {
      out.println(
          "warning: no operation was compared. Run this again after the node has applied more operations");
    }
  }

  /** Returns an operation's kind: its name if the codec provides one, or else its first byte. */
  private String nameOf(DirectBuffer buffer, int offset, int length) {
    if (!hasHeaders || length < Integer.BYTES) {
      return describedName(buffer, offset, length);
    }
    int header = buffer.getInt(offset);
    String name = names.get(header);
    if (name == null) {
      name = describedName(buffer, offset, length);
      if (names.size() < MAX_KINDS) {
        names.put(header, name);
      }
    }
    return name;
  }

  private String describedName(DirectBuffer buffer, int offset, int length) {
    StringBuilder text = new StringBuilder();
    codec.describeOperation(buffer, offset, length, text);
    Matcher name = NAME.matcher(text);
    boolean isUsable =
        name.matches() && (kinds.size() < MAX_KINDS || kinds.containsKey(name.group(1)));
    return isUsable ? name.group(1) : byFirstByte(buffer, offset, length);
  }

  private static String byFirstByte(DirectBuffer buffer, int offset, int length) {
    return length == 0
        ? "empty"
        : "first byte 0x" + HexFormat.of().toHexDigits(buffer.getByte(offset));
  }
}
