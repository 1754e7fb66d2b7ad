package io.hotpair.engine.lab.simulator.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.hotpair.engine.lab.simulator.base.SimRandom;
import io.hotpair.journal.record.RecordWriter;
import io.hotpair.journal.sbe.RecordKind;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

class SimDiskTest {
  private final SimHost host = new SimHost(1, 0);
  private final SimDisk disk = new SimDisk(host, new SimRandom(1));

  private void append(SimDisk to) {
    UnsafeBuffer buffer = new UnsafeBuffer(new byte[256]);
    RecordWriter writer = new RecordWriter();
    int length = writer.encode(buffer, 0, RecordKind.TIMER, 0, 7, 0);
    writer.wrap(buffer, 0, length).stamp(1, to.last() + 1, 5).seal();
    to.append(buffer, 0, length);
  }

  private static long lockFileOf(SimDisk disk) {
    return disk.storage("boot", false, "label").inode();
  }

  @Test
  void shouldMakeAnIndependentCopy() {
    append(disk);
    SimHost otherHost = new SimHost(2, 0);
    SimDisk copy = disk.copy(otherHost);
    append(disk);
    assertEquals(1, copy.last());
    assertEquals(disk.digest(1), copy.digest(1));
    assertEquals(1, copy.forced());
    assertSame(otherHost, copy.host());
    assertNotEquals(lockFileOf(disk), lockFileOf(copy));
  }

  @Test
  void shouldKeepItsLockFileWhenRestoredFromACopy() {
    append(disk);
    SimDisk backup = disk.copy(host);
    append(disk);
    long lockFile = lockFileOf(disk);
    disk.restoreFrom(backup);
    assertEquals(1, disk.last());
    assertEquals(lockFile, lockFileOf(disk));
  }

  @Test
  void shouldHaveNothingAndAnotherLockFileOnceItIsEmptied() {
    append(disk);
    disk.keep(6, 7, 8);
    long lockFile = lockFileOf(disk);
    disk.empty();
    assertEquals(0, disk.last());
    assertEquals(0, disk.ownVersion());
    assertNotEquals(lockFile, lockFileOf(disk));
  }
}
