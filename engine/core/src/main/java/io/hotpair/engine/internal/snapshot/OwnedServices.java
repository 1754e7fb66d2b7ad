package io.hotpair.engine.internal.snapshot;

import io.hotpair.engine.service.ReplicatedService;
import java.util.function.Supplier;

/**
 * The service factory of one of Hotpair's commands. No application holds its instances, so a
 * snapshot is only ever read into a new one (S8).
 */
public record OwnedServices(Supplier<ReplicatedService> factory)
    implements Supplier<ReplicatedService> {
  @Override
  public ReplicatedService get() {
    return factory.get();
  }
}
