package io.hotpair.engine.internal.watchdog;

import io.hotpair.engine.kernel.model.ClusterConfiguration;
import io.hotpair.engine.kernel.model.ClusterMetadata;
import io.hotpair.engine.kernel.model.LastLoss;
import io.hotpair.engine.kernel.model.LastSeen;
import io.hotpair.engine.kernel.model.Position;
import io.hotpair.engine.kernel.model.SiteState;
import io.hotpair.engine.kernel.model.StoredView;
import io.hotpair.engine.kernel.model.Timeline;
import io.hotpair.engine.kernel.watchdog.ports.RegisterException;
import io.hotpair.fuzz.MessageTargets;
import io.hotpair.fuzz.Target;
import io.hotpair.transport.sbe.HeartbeatDecoder;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.agrona.concurrent.UnsafeBuffer;

/** Fuzz targets for the files in the watchdog's directory. */
public final class WatchdogTargets {
  private static final SortedSet<Integer> NODES = new TreeSet<>(List.of(0, 1));
  private static final long CLUSTER_ID = 7;

  /** A page starts with its checksum and its length. */
  private static final int BODY = 2 * Integer.BYTES;

  private WatchdogTargets() {}

  public static List<Target> all() throws IOException {
    return List.of(
        new Target(
            "register",
            WatchdogTargets::readRegister,
            List.of(register(RegisterLayout.FORMAT), register(RegisterLayout.OLD_FORMAT))),
        new Target("last-seen", WatchdogTargets::readLastSeen, List.of(lastSeen())),
        new Target("drains", WatchdogTargets::readDrains, Target.texts("a/risk=3\nb/book=12\n")));
  }

  /** Decodes a heartbeat as the watchdog does. */
  public static void read(HeartbeatDecoder heartbeat) {
    new HeartbeatReader().read(heartbeat);
  }

  /** The input is the bodies of the header and the slots, which get correct checksums. */
  private static boolean readRegister(byte[] input) throws Exception {
    ByteBuffer file = ByteBuffer.allocate(RegisterLayout.FILE_LENGTH);
    Target.split(input).stream()
        .limit(3)
        .forEach(body -> file.put(seal(body, RegisterLayout.PAGE_LENGTH)));
    return Target.reads(
        Target.write("register", file.array()),
        RegisterException.class,
        path -> RegisterFile.open(path).close());
  }

  private static byte[] register(int format) {
    StoredView kept = MessageTargets.KEPT;
    ClusterMetadata metadata =
        new ClusterMetadata(
            9,
            new ClusterConfiguration(512, 8, 100),
            kept.registrations(),
            0,
            -1,
            4,
            Timeline.ROOT,
            LastLoss.NONE,
            SiteState.STEADY);
    RegisterSlot slot =
        new RegisterSlot(
            1, kept.view(), kept.former(), new SlotMetadata(5, MessageTargets.HOME, metadata));
    ByteBuffer header = new RegisterLayout.Header(format, "pair", NODES, CLUSTER_ID).toPage();
    return Target.join(List.of(body(header), body(slot.toPage())));
  }

  /** The file is only a hint, so the watchdog ignores an entry that it cannot read. */
  private static boolean readLastSeen(byte[] input) throws IOException {
    Path file = Target.write("seen", seal(input, RegisterLayout.PAGE_LENGTH).array());
    try (LastSeenFile seen = LastSeenFile.open(file, CLUSTER_ID, NODES)) {
      return !seen.get(0).equals(LastSeen.NOTHING);
    }
  }

  private static byte[] lastSeen() throws IOException {
    Path file = Path.of("seen").toAbsolutePath();
    try (LastSeenFile seen = LastSeenFile.open(file, CLUSTER_ID, NODES)) {
      seen.set(0, new LastSeen("boot", new Position(2, 9), new Position(2, 8), 3, 0));
    }
    byte[] content = Files.readAllBytes(file);
    return body(RegisterLayout.buffer(content.length).put(content));
  }

  private static boolean readDrains(byte[] input) throws Exception {
    return Target.reads(
        Target.write("drained.properties", input),
        IOException.class,
        file -> Drains.of(Path.of("")));
  }

  private static ByteBuffer seal(byte[] body, int pageLength) {
    int length = Math.min(body.length, pageLength - BODY);
    return RegisterLayout.seal(RegisterLayout.body(pageLength).put(body, 0, length));
  }

  private static byte[] body(ByteBuffer page) {
    return Target.copy(new UnsafeBuffer(page), BODY, RegisterLayout.end(page) - BODY);
  }
}
