package io.hotpair.engine.internal.watchdog;

import java.nio.file.Path;
import java.util.SortedSet;

/** Creates and opens registers whose place does not depend on the host's address. */
public final class TestRegisters {
  private TestRegisters() {}

  public static void create(Path file, String cluster, SortedSet<Integer> nodeIds) {
    FileRegister.create(file, cluster, nodeIds, FileRegister.finder("", false));
  }

  public static FileRegister open(Path file, String cluster, SortedSet<Integer> nodeIds) {
    return FileRegister.open(file, cluster, nodeIds, FileRegister.finder("", false));
  }
}
