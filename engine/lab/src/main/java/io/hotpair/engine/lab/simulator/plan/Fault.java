package io.hotpair.engine.lab.simulator.plan;

import java.util.EnumSet;
import java.util.Set;

/** The kinds of fault that the simulator injects. */
public enum Fault {
  /** A node process crashes between two steps, and restarts. */
  CRASH,
  /** A node process crashes during a step, at any call to its journal or the network. */
  CRASH_INSIDE,
  /** The primary crashes and restarts immediately. */
  BLINK,
  /**
   * A newly promoted primary crashes and restarts immediately. The watchdog often crashes at the
   * same time.
   */
  BLINK_AFTER_PROMOTION,
  /** All node processes crash at nearly the same time. */
  CRASH_ALL,
  /** A host loses power. Data that was not fsynced may be lost, and the last record may be torn. */
  POWER_LOSS,
  /** A node pauses for a while. */
  STALL,
  /** Appends and fsyncs are slow. */
  SLOW_DISK,
  /** A disk is full for a while. */
  FULL_DISK,
  /** The watchdog crashes, before or after writing the register, and restarts. */
  WATCHDOG_CRASH,
  /** The watchdog pauses for a while. */
  WATCHDOG_STALL,
  /** A client crashes and restarts with a new session. */
  CLIENT_CRASH,
  /** Two nodes are partitioned, in one direction or both. */
  CUT_NODES,
  /** A watchdog and a node are partitioned, in one direction or both. */
  CUT_WATCHDOG,
  /** The primary is partitioned from the watchdog. All other links keep working. */
  ISOLATE_PRIMARY,
  /** A client and a node are partitioned, in one direction or both. */
  CUT_CLIENT,
  /** Individual messages are lost. */
  LOSS,
  /** Individual messages are duplicated. The duplicate arrives much later and out of order. */
  REPEAT,
  /** Links are slow for a while. */
  DELAY,
  /** A wall clock jumps. */
  CLOCK_JUMP,
  /** A node's sends are back pressured for a while. */
  BACK_PRESSURE,
  /** A node is slow to apply committed records. */
  APPLY_LAG,
  /**
   * A node takes a snapshot and prunes its journal. A replica that needs pruned records receives
   * the snapshot.
   */
  SNAPSHOT,
  /** The clock of one node or of the watchdog is wrong by seconds to weeks. */
  CLOCK_HOURS_OFF,
  /**
   * A client closes its session and opens a new one. Messages of the old session may arrive late.
   */
  CLIENT_CLOSE,
  /** Operations reschedule, cancel and reuse timers, often just before the timers are due. */
  TIMER_MOVE,
  /** Clients send operations whose answers exceed the maximum length. */
  LONG_ANSWER,
  /** A node's service throws during an operation, which terminates the process. */
  SERVICE_THROWS,
  /** Nodes restart, one at a time, with a build that has a newer service version. */
  UPGRADE,
  /** A second process starts with a node's id, in a clone of its directory or in an empty one. */
  SECOND_PROCESS,
  /** A node starts without its volume, in an empty directory. */
  WRONG_VOLUME,
  /** A directory is emptied, or restored from an old copy. */
  LOST_DIRECTORY,
  /**
   * An operator has left a forced promotion in the watchdog's start script, so the promotion is
   * requested again.
   */
  FORCE_SCRIPT,
  /** The register is copied, and a second watchdog runs with the copy. */
  REGISTER_COPY,
  /**
   * The watchdog of another cluster sends views to this cluster's nodes, and its nodes answer this
   * cluster's clients. Both clusters have the same settings and share a network.
   */
  OTHER_PAIR,
  /** An operator requests a switchover, or drains a host. */
  MOVE,
  /**
   * The watchdog restarts with one node removed from its node list. Later, it restarts again with
   * the full list.
   */
  NODE_LIST,
  /** A watchdog's register is lost with its disk, or is replaced by an old copy. */
  LOST_REGISTER,
  /** Processes restart with builds that support the next or the previous wire version. */
  MIXED_WIRE,
  /** An fsynced record, output or snapshot becomes corrupt, on one node at a time. */
  CORRUPTION,
  /** Snapshots are scheduled every few records, and the output log has tiny size and age limits. */
  SHORT_RETENTION,
  /** No client submits anything for a while, which may be long enough for all outputs to expire. */
  IDLE,
  /** A node's snapshot thread, which also verifies and restores snapshots, pauses for a while. */
  SLOW_RESTORE,
  /** Some operations throw, and the service rejects every operation that throws. */
  REJECTED_OPERATION,
  /** An operation stops every node that applies it, and an operator skips it. */
  SKIPPED_OPERATION,
  /** Some reads and writes of a disk fail for a while. */
  IO_ERROR,
  /** Each node process also has an in-process client. */
  IN_PROCESS_CLIENT,
  /** A node pauses its intake for a while, as it does when its disk is nearly full. */
  LOW_DISK,
  /** A node lacks the resources for further clients and subscribers for a while. */
  CLIENT_LIMIT,
  /** A client pauses for a while, sometimes for longer than its session lasts. */
  CLIENT_STALL,

  /** An operator asks any watchdog for plans, and sends it commands that it must reject. */
  STRAY_COMMAND,

  /** Clients break the rules of their API, for example with an operation that is too long. */
  API_MISUSE,
  /**
   * Some launches of a node run a build that does not restore its own snapshots, or lack the memory
   * for a proof.
   */
  FAULTY_SNAPSHOTS,
  /** A node pauses inside a duty cycle, just after it has read its clock. */
  PAUSE,
  /** A node shuts down cleanly, often during its replay, and restarts. */
  SHUTDOWN,
  /** A datagram or an apply turn ends inside a client's batch. The primary may then be isolated. */
  SPLIT_BATCH;

  /** Returns a new set that contains every kind of fault. */
  public static Set<Fault> all() {
    return EnumSet.allOf(Fault.class);
  }
}
