package io.hotpair.engine.replica;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.internal.host.HomeReader;
import io.hotpair.engine.internal.protocol.identity.Claim;
import io.hotpair.engine.internal.protocol.identity.Home;
import io.hotpair.engine.internal.protocol.identity.Position;
import io.hotpair.engine.internal.wire.ClaimFrame;
import io.hotpair.engine.internal.wire.SpeaksFrame;
import io.hotpair.journal.ChronicleJournal;
import io.hotpair.journal.Membership;
import io.hotpair.transport.Topology;
import java.util.concurrent.ThreadLocalRandom;

/** What this process says of itself to be let in: who it is, where, and what its journal holds. */
final class ProcessClaim {
  private ProcessClaim() {}

  static ClaimFrame of(ReplicaContext context, ChronicleJournal journal, Membership membership) {
    Settings settings = context.settings();
    Home home =
        HomeReader.read(
            journal.lockFile(),
            address(context),
            membership.volumeId(),
            settings.getBoolean(Setting.VOLUME_SINGLE));
    Claim claim =
        new Claim(
            context.nodeId(),
            ThreadLocalRandom.current().nextLong(),
            System.nanoTime(),
            0,
            membership.clusterId(),
            membership.registerId(),
            journal.incarnation(),
            membership.version(),
            new Position(journal.epochs().lastEpoch(), journal.lastSequence()),
            context.pipelineSettings().terms(),
            SpeaksFrame.OWN,
            journal.hasLostWrites() ? home.withLostWrites() : home,
            context.isObserver());
    return new ClaimFrame(context.clusterName(), claim);
  }

  /** Where the others find this host. */
  private static String address(ReplicaContext context) {
    Topology topology = context.host().topology();
    return topology.mode() == Topology.Mode.UNICAST
        ? topology.host(context.nodeId())
        : context.settings().get(Setting.INTERFACE);
  }
}
