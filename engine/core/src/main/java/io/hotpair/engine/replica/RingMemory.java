package io.hotpair.engine.replica;

import com.sun.management.HotSpotDiagnosticMXBean;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.config.SettingsException;
import io.hotpair.engine.internal.node.PipelineSettings;
import java.lang.management.ManagementFactory;

/**
 * The one part of a node's memory that two settings multiply: the ring. It lies beside the heap.
 */
final class RingMemory {
  /** What the media driver, the journal and the rest take beside the heap. */
  private static final long REST_MIB = 256;

  private static final int LEAST_SLOTS = 64;

  private RingMemory() {}

  /** Slots of a ring whose size nobody set: as many as usual, if that takes half the room. */
  static int fitting(int usual, int maxOperationLength) {
    int slots = usual;
    while (slots > LEAST_SLOTS && (long) slots * maxOperationLength > granted() / 2) {
      slots /= 2;
    }
    return slots;
  }

  /** Refuses a ring that cannot find room, before anything is started. */
  static void check(Settings settings, PipelineSettings pipeline) {
    if (bytes(pipeline) > granted()) {
      throw refuse(settings, pipeline, "may use " + (granted() >> 20) + " MiB there");
    }
  }

  /** What to say where there was no memory for a node after all. */
  static SettingsException refuse(Settings settings, PipelineSettings pipeline, String found) {
    long needed = (bytes(pipeline) >> 20) + 1;
    return settings.refuse(
        Setting.OPERATION_MAX_LENGTH,
        Setting.RING_SIZE.key()
            + " = "
            + pipeline.ringSize()
            + " slots of this length need "
            + needed
            + " MiB beside the heap, and this JVM "
            + found
            + ": make one of the two smaller, or start Java with -XX:MaxDirectMemorySize="
            + (needed + REST_MIB)
            + "m");
  }

  private static long bytes(PipelineSettings pipeline) {
    return (long) pipeline.ringSize() * pipeline.terms().operationMaxLength();
  }

  private static long granted() {
    HotSpotDiagnosticMXBean options =
        ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
    long given =
        options == null ? 0 : Long.parseLong(options.getVMOption("MaxDirectMemorySize").getValue());
    return given > 0 ? given : Runtime.getRuntime().maxMemory();
  }
}
