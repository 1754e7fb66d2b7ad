package io.hotpair.engine.lab.simulator.cluster;

import io.hotpair.engine.kernel.model.ClusterMetadata;
import io.hotpair.engine.lab.simulator.network.Frame;
import io.hotpair.engine.lab.simulator.plan.InjectedBug;

/**
 * Hooks that inject a bug from outside the production code, by altering that code's inputs or
 * effects. Each simulation run has its own instance. The default methods inject nothing.
 */
public interface BugInjector {
  /** Injects no bug. */
  BugInjector NONE = new BugInjector() {};

  /**
   * Returns whether the given bug is enabled. Simulated components that inject a bug themselves
   * call this.
   */
  default boolean injects(InjectedBug rule) {
    return false;
  }

  /** Returns the frame that a node receives in place of the given frame. */
  default Frame arriving(SimNode node, Frame frame) {
    return frame;
  }

  /** Returns the frame that a watchdog receives in place of the given frame. */
  default Frame arriving(SimWatchdog watchdog, Frame frame) {
    return frame;
  }

  /**
   * Returns the control frame or answer to send in place of the given frame, or null to drop it.
   */
  default Frame leaving(SimNode node, Frame frame) {
    return frame;
  }

  /** Called before each step of a node. */
  default void beforeStep(SimNode node) {}

  /** Returns whether the node may send records in this step. */
  default boolean isSending(SimNode node) {
    return true;
  }

  /** Returns whether the node may apply records in this step. */
  default boolean isApplying(SimNode node) {
    return true;
  }

  /** Ends an fsync of the node's journal, which has covered the records up to a sequence. */
  default void force(SimNode node, long sequence) {
    node.disk().forceUpTo(sequence);
  }

  /** Called when a node process crashes. */
  default void onDeath(SimNode node) {}

  /**
   * Called after each step of a watchdog. Returns true if the watchdog must reload its register.
   */
  default boolean afterStep(SimWatchdog watchdog) {
    return false;
  }

  /** Returns the cluster metadata that a register stores in place of the given metadata. */
  default ClusterMetadata stored(ClusterMetadata metadata) {
    return metadata;
  }
}
