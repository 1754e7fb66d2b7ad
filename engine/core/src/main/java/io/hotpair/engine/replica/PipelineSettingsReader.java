package io.hotpair.engine.replica;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.internal.host.HeartbeatInterval;
import io.hotpair.engine.internal.node.Durability;
import io.hotpair.engine.internal.node.PipelineSettings;
import io.hotpair.engine.internal.protocol.identity.Terms;
import io.hotpair.transport.Topology;
import java.util.concurrent.TimeUnit;
import org.agrona.BitUtil;

/** What the settings say about a replica's pipeline. */
final class PipelineSettingsReader {
  private static final int PENDING_CAPACITY = 1 << 21;
  private static final int MAX_SESSIONS = 1024;
  private static final long SEND_PATIENCE_NS = TimeUnit.MILLISECONDS.toNanos(50);

  /** A duty cycle has some stages, and a heartbeat is due behind it. */
  private static final int STAGES_IN_HEARTBEAT = 2;

  private static final long LONGEST_STAGE_NS = TimeUnit.MILLISECONDS.toNanos(1);

  private PipelineSettingsReader() {}

  static PipelineSettings read(Settings settings) {
    int maxOperationLength =
        settings.getInt(Setting.OPERATION_MAX_LENGTH, 512, Topology.MAX_PAYLOAD_LENGTH);
    int ringSize = powerOfTwo(settings, Setting.RING_SIZE, 64);
    return new PipelineSettings(
        settings.isGiven(Setting.RING_SIZE)
            ? ringSize
            : RingMemory.fitting(ringSize, maxOperationLength),
        Math.max(PENDING_CAPACITY, 16 * BitUtil.findNextPositivePowerOfTwo(maxOperationLength)),
        new Terms(
            maxOperationLength,
            powerOfTwo(settings, Setting.SESSION_WINDOW, 1),
            settings.getLong(Setting.DIGEST_INTERVAL, 1, Integer.MAX_VALUE)),
        MAX_SESSIONS,
        TimeUnit.MILLISECONDS.toNanos(
            settings.getLong(Setting.SESSION_TIMEOUT_MS, 100, Integer.MAX_VALUE)),
        settings.getEnum(Setting.DURABILITY, Durability.class),
        new PipelineSettings.Waits(
            SEND_PATIENCE_NS,
            TimeUnit.MICROSECONDS.toNanos(settings.getLong(Setting.ACK_HOLD_US, 0, 100_000)),
            TimeUnit.MICROSECONDS.toNanos(settings.getLong(Setting.SECOND_ANSWER_US, 0, 100_000)),
            Math.min(LONGEST_STAGE_NS, HeartbeatInterval.ofNs(settings) / STAGES_IN_HEARTBEAT)));
  }

  private static int powerOfTwo(Settings settings, Setting setting, int least) {
    int most = 1 << 20;
    int value = settings.getInt(setting, least, most);
    if (!BitUtil.isPowerOfTwo(value)) {
      throw settings.refuse(
          setting, "must be a power of two, such as " + BitUtil.findNextPositivePowerOfTwo(value));
    }
    return value;
  }
}
