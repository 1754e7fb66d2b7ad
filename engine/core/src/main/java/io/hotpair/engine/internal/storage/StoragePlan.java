package io.hotpair.engine.internal.storage;

import io.hotpair.engine.internal.adapter.AdapterLog;
import io.hotpair.engine.internal.launch.ReplicaPlan;
import io.hotpair.engine.internal.launch.ReplicaSettings;
import io.hotpair.engine.internal.launch.SnapshotSettings;
import io.hotpair.engine.internal.snapshot.CheckedServiceFactory;
import io.hotpair.engine.kernel.model.Capacities;
import java.nio.file.Path;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The settings and the service for which a node's storage is opened.
 *
 * @param service returns the service's name
 * @param factory creates further instances of the service, or is null if the node takes no
 *     snapshots
 */
public record StoragePlan(
    Path directory,
    String cluster,
    int sessionWindow,
    SnapshotSettings snapshots,
    OutputLimits outputs,
    Supplier<String> service,
    @Nullable CheckedServiceFactory factory,
    AdapterLog log,
    Capacities capacities) {

  public static StoragePlan of(ReplicaPlan plan) {
    ReplicaSettings settings = plan.settings();
    return new StoragePlan(
        settings.directory,
        settings.clusterName,
        settings.pipeline.configuration().sessionWindow(),
        settings.snapshots,
        OutputLimits.of(settings.all),
        () -> plan.application().service().name(),
        plan.application().factory(),
        AdapterLog.of(plan.log()),
        settings.pipeline.capacities());
  }
}
