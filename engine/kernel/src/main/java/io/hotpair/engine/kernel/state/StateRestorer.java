package io.hotpair.engine.kernel.state;

import io.hotpair.engine.service.ReplicatedService;
import java.util.function.Supplier;

/** Reads a peer's snapshot into a state whose service instance is no longer empty (S8). */
@FunctionalInterface
public interface StateRestorer {
  /** Keeps the instance, because an embedding application may hold it. */
  StateRestorer IN_PLACE = StateSnapshot::restore;

  /**
   * Returns a restorer that replaces the instance.
   *
   * @param successor discards the current instance, and returns a new one.
   */
  static StateRestorer intoNew(Supplier<ReplicatedService> successor) {
    return (snapshot, state) -> {
      state.replaceService(successor);
      snapshot.restore(state);
    };
  }

  /** Called on the snapshot thread, while no other thread uses the state. */
  void restore(StateSnapshot snapshot, ReplicatedState state);
}
