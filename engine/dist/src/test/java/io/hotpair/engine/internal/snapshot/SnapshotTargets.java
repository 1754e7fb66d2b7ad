package io.hotpair.engine.internal.snapshot;

import io.hotpair.engine.kernel.model.Capacities;
import io.hotpair.engine.kernel.model.Capacity;
import io.hotpair.engine.kernel.model.RuleVersions;
import io.hotpair.engine.kernel.state.ReplicatedState;
import io.hotpair.engine.kernel.state.SnapshotException;
import io.hotpair.engine.kernel.state.SnapshotHeader;
import io.hotpair.engine.kv.KeyValueService;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.fuzz.SampleTargets;
import io.hotpair.fuzz.Target;
import io.hotpair.journal.record.EpochTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.agrona.concurrent.UnsafeBuffer;

/** Fuzz targets for snapshot files. */
public final class SnapshotTargets {
  private SnapshotTargets() {}

  /** The input is the file as it is, which tests the framing and the checksums. */
  public static List<Target> all() throws IOException {
    byte[] seed = Files.readAllBytes(write(SampleTargets.newState(new KeyValueService())));
    return List.of(
        new Target(
            "snapshot-file",
            input -> restores(Target.write("snapshot", input), new KeyValueService()),
            List.of(seed)));
  }

  /** The input is the bodies of the frames. They get correct checksums, so they are decoded. */
  public static Target ofService(
      String name, Supplier<ReplicatedService> services, ReplicatedState seed) throws IOException {
    List<byte[]> bodies = new ArrayList<>();
    try (FrameReader reader = new FrameReader(LocalDisk.INSTANCE, write(seed))) {
      while (reader.next() != FrameKind.END) {
        bodies.add(Target.copy(reader.buffer(), reader.offset(), reader.length()));
      }
    }
    return new Target(
        name,
        input -> restores(frame(Target.split(input)), services.get()),
        List.of(Target.join(bodies)));
  }

  private static boolean restores(Path path, ReplicatedService service) {
    try {
      SnapshotFile file = SnapshotFile.verify(path, Pacer.none());
      if (!new RuleVersions(ReplicatedState.RULES, service.rulesVersion()).covers(file.rules())) {
        return false; // the snapshot of a newer build, which has an error message of its own
      }
      file.restore(SampleTargets.newState(service));
      return true;
    } catch (SnapshotException e) {
      return false;
    }
  }

  private static Path write(ReplicatedState state) {
    EpochTable epochs = new EpochTable();
    epochs.onRecord(1, 1);
    epochs.onRecord(3, 2);
    SnapshotStore store = new SnapshotStore(Path.of("snapshot-seeds"));
    store.prepare();
    store.write(
        new SnapshotHeader("pair", "service", 2, 3, 0, state.digest(), epochs),
        state,
        Pacer.none());
    return store.list().get(0).path();
  }

  private static Path frame(List<byte[]> bodies) throws IOException {
    Path path = Path.of("snapshot");
    try (Disk.OpenFile file = LocalDisk.INSTANCE.create(path)) {
      FrameWriter writer =
          new FrameWriter(
              file, Pacer.none(), Capacities.PRODUCTION.get(Capacity.SNAPSHOT_FSYNC_BYTES));
      for (byte[] body : bodies) {
        if (body.length > 0) {
          int kind = writer.frames() == 0 ? FrameKind.HEADER : FrameKind.STATE;
          writer.frame(kind, new UnsafeBuffer(body), 0, body.length);
        }
      }
      new HeaderCodec().writeEnd(writer);
      writer.flush();
    }
    return path;
  }
}
