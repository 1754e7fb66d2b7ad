package io.hotpair.engine.operator.inspect;

import io.hotpair.engine.internal.snapshot.ServiceInstances;
import io.hotpair.engine.process.loading.ServiceKind;
import io.hotpair.engine.replay.JournalReplay;
import io.hotpair.engine.service.ReplicatedService;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Owns the instance of a command's replay, which reads snapshots only into new ones (S8). */
final class ReplayedService implements AutoCloseable {
  private final ServiceKind kind;
  private @Nullable ReplicatedService instance;

  ReplayedService(ServiceKind kind) {
    this.kind = kind;
    instance = kind.newService();
  }

  JournalReplay.Context newContext() {
    return new JournalReplay.Context().service(current()).successors(this::replace);
  }

  ReplicatedService current() {
    return Objects.requireNonNull(instance);
  }

  private ReplicatedService replace() {
    close();
    instance = kind.newService();
    return instance;
  }

  @Override
  public void close() {
    if (instance != null) {
      ServiceInstances.discard(instance);
      instance = null;
    }
  }
}
