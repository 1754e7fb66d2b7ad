package io.hotpair.engine.internal.watchdog;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.model.ClusterConfiguration;
import io.hotpair.engine.kernel.model.ClusterMetadata;
import io.hotpair.engine.kernel.model.LastLoss;
import io.hotpair.engine.kernel.model.ProcessRegistration;
import io.hotpair.engine.kernel.model.SiteState;
import io.hotpair.engine.kernel.model.StorageIdentity;
import io.hotpair.engine.kernel.model.Timeline;
import io.hotpair.engine.kernel.watchdog.ports.RegisterException;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RegisterMetadataTest {
  private static final SortedSet<Integer> NODES =
      IntStream.range(0, RegisterLayout.MAX_NODES)
          .boxed()
          .collect(Collectors.toCollection(TreeSet::new));
  private static final View FIRST = new View(1, 1, 0, List.of(new Member(0, 77)));

  @TempDir private Path directory;
  private Path file;

  @BeforeEach
  void create() {
    file = directory.resolve("register");
    TestRegisters.create(file, "demo", NODES);
  }

  private static FileRegister open(Path path) {
    return TestRegisters.open(path, "demo", NODES);
  }

  private static StorageIdentity storage(int nodeId, int boot, String address) {
    String machineId = String.format(Locale.ROOT, "%032x", nodeId);
    String bootId = new UUID(nodeId, boot).toString();
    String label = "process 123456 on host-" + nodeId + " (/var/lib/hotpair/node-" + nodeId + ")";
    return new StorageIdentity(
        machineId, bootId, address, 2049, 131 + boot, -nodeId, boot == 1, label);
  }

  private static ClusterMetadata metadata(int nodes, String address) {
    List<ProcessRegistration> registrations = new ArrayList<>();
    for (int i = 0; i < nodes; i++) {
      for (int boot = 0; boot < 2; boot++) {
        Member member = new Member(i, Long.MAX_VALUE - i - boot);
        registrations.add(new ProcessRegistration(member, storage(i, boot, address + i)));
      }
    }
    return new ClusterMetadata(
        Long.MAX_VALUE,
        new ClusterConfiguration(4096, 1024, 64),
        registrations,
        1L << 40,
        1,
        10,
        new Timeline(9, List.of(7L, 5L)),
        LastLoss.of(11, 0),
        new SiteState(SiteState.Phase.SWITCHING, 1, 30_000_000));
  }

  /** Copies the open register, to capture what is on disk now. */
  private Path image() throws IOException {
    Path image = directory.resolve("image");
    Files.deleteIfExists(image);
    return Files.copy(file, image);
  }

  @Test
  void shouldKeepASwitchInTheRootTimeline() throws IOException {
    ClusterMetadata metadata = metadata(3, "10.0.0.").in(Timeline.ROOT, LastLoss.NONE);
    try (FileRegister register = open(file)) {
      register.keep(metadata);
      try (FileRegister copy = open(image())) {
        assertEquals(
            new SiteState(SiteState.Phase.SWITCHING, 1, 30_000_000), copy.metadata().siteState());
      }
    }
  }

  @Test
  void shouldBeginWithAnEmptyLedger() {
    try (FileRegister register = open(file)) {
      assertEquals(ClusterMetadata.NEW, register.metadata());
    }
  }

  @Test
  void shouldHaveTheLedgerOnTheDiskWhenKeepReturnsAndChangeNoView() throws IOException {
    ClusterMetadata metadata = metadata(3, "10.0.0.");
    try (FileRegister register = open(file)) {
      assertTrue(register.compareAndSet(0, FIRST, List.of(new Member(1, 5))));
      register.keep(metadata);
      assertEquals(metadata, register.metadata());
      try (FileRegister copy = open(image())) {
        assertEquals(metadata, copy.metadata());
        assertEquals(FIRST, copy.read());
        assertEquals(List.of(new Member(1, 5)), copy.former());
      }
      assertTrue(register.compareAndSet(1, FIRST.nextWith(FIRST.members()), List.of()));
      try (FileRegister copy = open(image())) {
        assertEquals(metadata, copy.metadata());
        assertEquals(2, copy.read().version());
      }
    }
  }

  @Test
  void shouldKeepTheLedgerWhenASlotGoesBadOnceItIsMirrored() throws IOException {
    ClusterMetadata metadata = metadata(2, "10.0.0.");
    try (FileRegister register = open(file)) {
      register.keep(metadata);
      register.mirror();
    }
    byte[] whole = Files.readAllBytes(file);
    for (int slot = 1; slot <= 2; slot++) {
      byte[] damaged = whole.clone();
      damaged[slot * RegisterLayout.PAGE_LENGTH + 700] ^= 1;
      Files.write(file, damaged);
      try (FileRegister register = open(file)) {
        assertEquals(slot - 1, register.damagedSlot());
        assertEquals(metadata, register.metadata());
      }
    }
  }

  @Test
  void shouldHaveRoomForTwoProcessesOfEachOf16NodesAndCutOnlyLabels() {
    ClusterMetadata metadata = metadata(16, "192.168.10.1");
    try (FileRegister register = open(file)) {
      register.keep(metadata);
    }
    try (FileRegister register = open(file)) {
      ClusterMetadata read = register.metadata();
      for (int i = 0; i < metadata.registrations().size(); i++) {
        StorageIdentity written = metadata.registrations().get(i).storage();
        String label = read.registrations().get(i).storage().label();
        assertTrue(written.label().startsWith(label), label);
        assertEquals(withoutLabel(written), withoutLabel(read.registrations().get(i).storage()));
        assertEquals(
            metadata.registrations().get(i).member(), read.registrations().get(i).member());
      }
      assertEquals(metadata.registrations().size(), read.registrations().size());
    }
  }

  private static StorageIdentity withoutLabel(StorageIdentity storage) {
    return new StorageIdentity(
        storage.machineId(),
        storage.bootId(),
        storage.address(),
        storage.fileSystem(),
        storage.inode(),
        storage.volumeId(),
        storage.isVolumeSingle(),
        "");
  }

  @Test
  void shouldSayWhatIsTooLongAndStayAsItWas() {
    try (FileRegister register = open(file)) {
      ClusterMetadata tooLong = metadata(16, "x".repeat(250));
      String message =
          assertThrows(RegisterException.class, () -> register.keep(tooLong)).getMessage();
      assertTrue(
          message.contains("32 node registrations") && message.contains("shorter host names"),
          message);
      assertEquals(ClusterMetadata.NEW, register.metadata());
      register.keep(metadata(2, "10.0.0."));
    }
  }
}
