package io.hotpair.engine.simulation;

import java.util.EnumSet;
import java.util.Set;

/** What may go wrong in a world. */
public enum Fault {
  /** A node's process dies between two steps, and restarts. */
  CRASH,
  /** A node's process dies inside a step: at any call of its journal or its network. */
  CRASH_INSIDE,
  /** The process of the register's primary dies and is back at once. */
  BLINK,
  /** A node that was just made primary dies and is back at once, often with the watchdog. */
  BLINK_AFTER_PROMOTION,
  /** All nodes' processes die at nearly the same time. */
  CRASH_ALL,
  /** A host loses power: what was not forced may be gone, and the last record torn. */
  POWER_LOSS,
  /** A node does nothing for a while. */
  STALL,
  /** Appends and forced writes take long. */
  SLOW_DISK,
  /** A disk takes nothing more for a while. */
  FULL_DISK,
  /** The watchdog dies, before or after the register's write, and restarts. */
  WATCHDOG_CRASH,
  /** The watchdog does nothing for a while. */
  WATCHDOG_STALL,
  /** A client dies and comes back with a new session. */
  CLIENT_CRASH,
  /** Links are cut, one way or both, between nodes. */
  CUT_NODES,
  /** Links are cut, one way or both, between the watchdog and a node. */
  CUT_WATCHDOG,
  /** The register's primary and the watchdog do not hear each other; everyone else hears both. */
  ISOLATE_PRIMARY,
  /** Links are cut, one way or both, between a client and nodes. */
  CUT_CLIENT,
  /** Single messages vanish. */
  LOSS,
  /** Single messages come a second time, much later, outside of their stream. */
  REPEAT,
  /** Links are slow for a while. */
  DELAY,
  /** A wall clock jumps. */
  CLOCK_JUMP,
  /** Sends find no room for a while. */
  BACK_PRESSURE,
  /** A node applies late. */
  APPLY_LAG,
  /**
   * A node takes a snapshot and prunes its journal behind it; who has fallen behind that gets it.
   */
  SNAPSHOT,
  /** The clock of one host, a node's or the watchdog's, is seconds to weeks off. */
  CLOCK_HOURS_OFF,
  /** A client closes its session and begins another one; what it sent may still come. */
  CLIENT_CLOSE,
  /** Clients have timers moved, cancelled and used again, often just before they are due. */
  TIMER_MOVE,
  /** Clients ask for what the service answers at greater length than anybody can be given. */
  LONG_ANSWER,
  /** A node's service throws in the middle of an operation, and its process ends of that. */
  SERVICE_THROWS,
  /** Nodes restart, one by one, with a build that has newer rules. */
  UPGRADE,
  /** A node's id is given to a second process, with a clone of the directory or an empty one. */
  SECOND_PROCESS,
  /** A node starts without its volume, in an empty directory. */
  WRONG_VOLUME,
  /** A directory is emptied, or put back from an earlier copy. */
  LOST_DIRECTORY,
  /** An operator's force is said again by a start script. */
  FORCE_SCRIPT,
  /** The register is copied, and a second watchdog runs with the copy. */
  REGISTER_COPY,
  /** Another pair with the same settings is on the network, and its watchdog speaks. */
  OTHER_PAIR,
  /** Somebody has another node be primary while all live. */
  MOVE,
  /** The watchdog is started anew with a node less, and later with that one again. */
  NODE_LIST,
  /** A watchdog's register is gone with its disk, or an earlier copy is put in its place. */
  LOST_REGISTER,
  /** Processes are replaced by builds with the next version of the wire, or the one before. */
  MIXED_WIRE,
  /** An fsynced record, output or snapshot becomes corrupt, on one node at a time. */
  CORRUPTION;

  /**
   * All of them.
   *
   * @return a new set.
   */
  public static Set<Fault> all() {
    return EnumSet.allOf(Fault.class);
  }
}
