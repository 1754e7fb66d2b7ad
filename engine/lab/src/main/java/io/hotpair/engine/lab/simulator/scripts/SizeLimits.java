package io.hotpair.engine.lab.simulator.scripts;

import io.hotpair.engine.internal.snapshot.Pacer;
import io.hotpair.engine.internal.snapshot.SnapshotFile;
import io.hotpair.engine.internal.snapshot.SnapshotStore;
import io.hotpair.engine.internal.wire.PromiseFrame;
import io.hotpair.engine.kernel.model.Capacity;
import io.hotpair.engine.kernel.model.StoredView;
import io.hotpair.engine.kernel.state.SnapshotHeader;
import io.hotpair.engine.kernel.watchdog.status.TableSize;
import io.hotpair.engine.lab.simulator.base.Violation;
import io.hotpair.engine.lab.simulator.cluster.SimNode;
import io.hotpair.engine.lab.simulator.cluster.SimRun;
import io.hotpair.engine.lab.simulator.cluster.SimWatchdog;
import io.hotpair.engine.lab.simulator.network.SimSink;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.service.Outputs;
import io.hotpair.journal.record.PackLayout;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.collections.MutableLong;

/**
 * Checks that no in-memory table or file grows with the age of a cluster (L3). The check finds the
 * tables by walking the object graph of each process, so a new table is checked automatically.
 * {@link SimSink} checks the sizes of frames. The state of a user's service has no limit.
 */
final class SizeLimits {

  /**
   * The maximum size of a table that has no entry in {@link #LIMITS}. The value is sufficient for
   * three nodes and three clients.
   */
  private static final int DEFAULT_LIMIT = 64;

  /** The longest array that an output can point into holds one record of the maximum length. */
  private static final int OUTPUT_BYTES = 1 << 17;

  /** The width of a row in the tables of timers and owners, which are arrays of longs. */
  private static final int LONGS_PER_ROW = 8;

  private static final Map<String, Integer> LIMITS =
      Map.ofEntries(
          Map.entry("ClosedSessions.ids", (int) Capacity.CLOSED_SESSIONS.production()),
          Map.entry("ClosedSessions.inOrder", (int) Capacity.CLOSED_SESSIONS.production()),
          Map.entry("EpochTable.epochs", SnapshotHeader.MAX_EPOCHS),
          Map.entry("EpochTable.firstSequences", SnapshotHeader.MAX_EPOCHS),
          Map.entry("ReplayCheck.stored", (int) Capacity.STORED_DIGESTS.production()),
          // Instances of these classes have arrays of different lengths.
          Map.entry("ReplyCache.pages", DEFAULT_LIMIT),
          Map.entry("OperationChecksums.pages", DEFAULT_LIMIT),
          Map.entry("ServiceBuffer.initial", Outputs.MAX_LENGTH),
          Map.entry("PackWriter.bytes", 2 * PackLayout.MAX_LENGTH),
          Map.entry("PackReader.bytes", PackLayout.MAX_LENGTH),
          Map.entry("PagedLongs.pages[]", DEFAULT_LIMIT * LONGS_PER_ROW),
          Map.entry("OutputRecord.bytes", OUTPUT_BYTES));

  /**
   * The number of bytes that a snapshot may use for each session. Sessions are a snapshot's largest
   * entries, because they contain cached answers.
   */
  private static final int BYTES_PER_SESSION = 2048;

  private static final int BYTES_PER_ROW = 16;
  private static final int SNAPSHOT_BASE_BYTES = 4096;

  private final SimRun sim;
  private final Map<Class<?>, List<Field>> fields = new HashMap<>();

  /**
   * The length that each array had when it was first checked, by field name. Most arrays are
   * allocated only once, so this length serves as the array's size limit.
   */
  private final Map<String, Integer> firstArrayLengths = new HashMap<>();

  SizeLimits(SimRun sim) {
    this.sim = sim;
  }

  /**
   * Checks the sizes of the tables and files of every running node. Call this only while no dead
   * client has a session or a subscription.
   */
  void checkNodes() {
    for (SimNode node : sim.processes()) {
      if (node.isUp()) {
        checkTables(node.name(), node.pipeline(), node.adapters(), node.journal().epochs());
        checkFiles(node);
      }
    }
  }

  void checkWatchdogs() {
    for (SimWatchdog watchdog : sim.watchdogs()) {
      if (watchdog.isUp()) {
        for (TableSize table : watchdog.protocol().tableSizes()) {
          require(watchdog.name(), table.name(), table.size(), table.limit());
        }
        checkTables(watchdog.name(), watchdog.protocol(), watchdog.register().metadata());
      }
    }
  }

  private void checkFiles(SimNode node) {
    StoredView view = node.disk().kept().view();
    int viewLength = PromiseFrame.encode(new ExpandableArrayBuffer(), view, new Member(0, 0));
    require(node.name(), "the file VIEW", viewLength, SimSink.MAX_PAYLOAD_LENGTH);
    if (sim.userService().isPresent()) {
      return;
    }
    for (SnapshotStore.Entry entry : node.disk().snapshots()) {
      SnapshotFile snapshot =
          SnapshotFile.verify(node.disk().inspect(), entry.path(), Pacer.none());
      MutableLong limit =
          new MutableLong(SNAPSHOT_BASE_BYTES + sim.parameters().storage().padding());
      limit.addAndGet((long) snapshot.header().epochs().size() * BYTES_PER_ROW);
      snapshot.forEachClosedSession(sessionId -> limit.addAndGet(BYTES_PER_ROW));
      snapshot.forEachSession((sessionId, last) -> limit.addAndGet(BYTES_PER_SESSION));
      require(node.name(), "a snapshot", snapshot.length(), limit.get());
    }
  }

  private void checkTables(String process, Object... roots) {
    Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    Deque<Reached> open = new ArrayDeque<>();
    Arrays.stream(roots).forEach(root -> open.add(new Reached(process, root)));
    while (!open.isEmpty()) {
      Reached next = open.remove();
      // A snapshot has the sessions of an earlier time. Its size is checked as a file.
      if (next.value() != null
          && !(next.value() instanceof SnapshotFile)
          && seen.add(next.value())) {
        visit(process, next, open);
      }
    }
  }

  /** An object, with the name of the field through which it was reached. */
  private record Reached(String name, Object value) {}

  private void visit(String process, Reached reached, Deque<Reached> open) {
    String name = reached.name();
    Object value = reached.value() instanceof Map<?, ?> map ? map.values() : reached.value();
    if (value instanceof Collection<?> table) {
      require(process, name, table.size(), LIMITS.getOrDefault(name, DEFAULT_LIMIT));
      // Agrona's concurrent queues have no iterator.
      if (!(table instanceof Queue) || table instanceof Deque) {
        table.forEach(element -> open.add(new Reached(name + "[]", element)));
      }
    } else if (value.getClass().isArray()) {
      int length = Array.getLength(value);
      int first = firstArrayLengths.computeIfAbsent(name, key -> length);
      require(process, name, length, LIMITS.getOrDefault(name, Math.max(first, DEFAULT_LIMIT)));
      if (value instanceof Object[] elements) {
        Arrays.stream(elements).forEach(element -> open.add(new Reached(name + "[]", element)));
      }
    } else {
      for (Field field : fields.computeIfAbsent(value.getClass(), SizeLimits::productionFields)) {
        open.add(new Reached(nameOf(field), read(field, value)));
      }
    }
  }

  /** Returns the reference fields that Hotpair's production classes declare. */
  private static List<Field> productionFields(Class<?> type) {
    List<Field> found = new ArrayList<>();
    for (Class<?> at = type; isProduction(at); at = at.getSuperclass()) {
      for (Field field : at.getDeclaredFields()) {
        if (!Modifier.isStatic(field.getModifiers()) && !field.getType().isPrimitive()) {
          field.setAccessible(true);
          found.add(field);
        }
      }
    }
    return found;
  }

  private static boolean isProduction(Class<?> type) {
    String name = type.getPackageName();
    return name.startsWith("io.hotpair.") && !name.startsWith("io.hotpair.engine.lab.simulator");
  }

  private static String nameOf(Field field) {
    return field.getDeclaringClass().getSimpleName() + "." + field.getName();
  }

  private static Object read(Field field, Object owner) {
    try {
      return field.get(owner);
    } catch (IllegalAccessException e) {
      throw new IllegalStateException("cannot read " + field, e);
    }
  }

  private static void require(String process, String what, long size, long limit) {
    if (size > limit) {
      throw new Violation(
          Violation.UNBOUNDED, what + " of " + process + " has size " + size + ", limit " + limit);
    }
  }
}
