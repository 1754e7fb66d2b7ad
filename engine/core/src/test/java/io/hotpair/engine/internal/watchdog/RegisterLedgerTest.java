package io.hotpair.engine.internal.watchdog;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.internal.protocol.identity.Home;
import io.hotpair.engine.internal.protocol.identity.Ledger;
import io.hotpair.engine.internal.protocol.identity.Seat;
import io.hotpair.engine.internal.protocol.identity.Terms;
import io.hotpair.engine.internal.protocol.watchdog.RegisterException;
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

class RegisterLedgerTest {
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
    FileRegister.create(file, "demo", NODES);
  }

  private static FileRegister open(Path path) {
    return FileRegister.open(path, "demo", NODES);
  }

  private static Home home(int nodeId, int boot, String address) {
    String machineId = String.format(Locale.ROOT, "%032x", nodeId);
    String bootId = new UUID(nodeId, boot).toString();
    String label = "process 123456 on host-" + nodeId + " (/var/lib/hotpair/node-" + nodeId + ")";
    return new Home(machineId, bootId, address, 2049, 131 + boot, -nodeId, boot == 1, label);
  }

  private static Ledger ledger(int nodes, String address) {
    List<Seat> seats = new ArrayList<>();
    for (int i = 0; i < nodes; i++) {
      for (int boot = 0; boot < 2; boot++) {
        Member member = new Member(i, Long.MAX_VALUE - i - boot);
        seats.add(new Seat(member, home(i, boot, address + i)));
      }
    }
    return new Ledger(Long.MAX_VALUE, new Terms(4096, 1024, 64), seats, 1L << 40, 1, 5);
  }

  /** Copies the open register, to capture what is on disk now. */
  private Path image() throws IOException {
    Path image = directory.resolve("image");
    Files.deleteIfExists(image);
    return Files.copy(file, image);
  }

  @Test
  void shouldBeginWithAnEmptyLedger() {
    try (FileRegister register = open(file)) {
      assertEquals(Ledger.NEW, register.ledger());
    }
  }

  @Test
  void shouldHaveTheLedgerOnTheDiskWhenKeepReturnsAndChangeNoView() throws IOException {
    Ledger ledger = ledger(3, "10.0.0.");
    try (FileRegister register = open(file)) {
      assertTrue(register.compareAndSet(0, FIRST, List.of(new Member(1, 5))));
      register.keep(ledger);
      assertEquals(ledger, register.ledger());
      try (FileRegister copy = open(image())) {
        assertEquals(ledger, copy.ledger());
        assertEquals(FIRST, copy.read());
        assertEquals(List.of(new Member(1, 5)), copy.former());
      }
      assertTrue(register.compareAndSet(1, FIRST.nextWith(FIRST.members()), List.of()));
      try (FileRegister copy = open(image())) {
        assertEquals(ledger, copy.ledger());
        assertEquals(2, copy.read().version());
      }
    }
  }

  @Test
  void shouldKeepTheLedgerWhenASlotGoesBadOnceItIsMirrored() throws IOException {
    Ledger ledger = ledger(2, "10.0.0.");
    try (FileRegister register = open(file)) {
      register.keep(ledger);
      register.mirror();
    }
    byte[] whole = Files.readAllBytes(file);
    for (int slot = 1; slot <= 2; slot++) {
      byte[] damaged = whole.clone();
      damaged[slot * RegisterLayout.PAGE_LENGTH + 700] ^= 1;
      Files.write(file, damaged);
      try (FileRegister register = open(file)) {
        assertEquals(slot - 1, register.damagedSlot());
        assertEquals(ledger, register.ledger());
      }
    }
  }

  @Test
  void shouldHaveRoomForTwoProcessesOfEachOf16NodesAndCutOnlyLabels() {
    Ledger ledger = ledger(16, "192.168.10.1");
    try (FileRegister register = open(file)) {
      register.keep(ledger);
    }
    try (FileRegister register = open(file)) {
      Ledger read = register.ledger();
      for (int i = 0; i < ledger.seats().size(); i++) {
        Home written = ledger.seats().get(i).home();
        String label = read.seats().get(i).home().label();
        assertTrue(written.label().startsWith(label), label);
        assertEquals(withoutLabel(written), withoutLabel(read.seats().get(i).home()));
        assertEquals(ledger.seats().get(i).member(), read.seats().get(i).member());
      }
      assertEquals(ledger.seats().size(), read.seats().size());
    }
  }

  private static Home withoutLabel(Home home) {
    return new Home(
        home.machineId(),
        home.bootId(),
        home.address(),
        home.fileSystem(),
        home.inode(),
        home.volumeId(),
        home.isVolumeSingle(),
        "");
  }

  @Test
  void shouldSayWhatIsTooLongAndStayAsItWas() {
    try (FileRegister register = open(file)) {
      Ledger tooLong = ledger(16, "x".repeat(250));
      String message =
          assertThrows(RegisterException.class, () -> register.keep(tooLong)).getMessage();
      assertTrue(
          message.contains("32 node registrations") && message.contains("shorter host names"),
          message);
      assertEquals(Ledger.NEW, register.ledger());
      register.keep(ledger(2, "10.0.0."));
    }
  }
}
