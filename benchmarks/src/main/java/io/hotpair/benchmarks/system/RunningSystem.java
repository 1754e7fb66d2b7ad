package io.hotpair.benchmarks.system;

import io.hotpair.engine.config.Settings;
import io.hotpair.engine.lab.harness.ChildProcess;
import io.hotpair.engine.lab.harness.ProcessFleet;
import io.hotpair.engine.lab.harness.Site;
import io.hotpair.engine.lab.harness.load.LoadTarget;
import io.hotpair.engine.process.CommandException;
import io.hotpair.engine.process.Polling;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.LongUnaryOperator;

/**
 * The running processes of a system under test. Not thread-safe, but the connected targets may be
 * used on another thread.
 */
public class RunningSystem implements AutoCloseable {
  static final long START_TIMEOUT_S = 60;
  private static final long STEP_MS = 1;

  final ProcessFleet fleet;
  private final Hosts hosts;
  private final List<String> names;
  private final Function<LoadTarget.AnswerSink, LoadTarget> connector;

  /**
   * Creates the system without starting any process. Closing the scratch also ends the processes.
   * Node processes must be named by {@link Site#nameOf}.
   */
  RunningSystem(
      Scratch scratch,
      List<String> names,
      ProcessFleet.Commands commands,
      Function<LoadTarget.AnswerSink, LoadTarget> connector) {
    fleet = scratch.newFleet(commands);
    hosts = scratch.hosts();
    this.names = names;
    this.connector = connector;
  }

  public Hosts hosts() {
    return hosts;
  }

  /** Returns {@link Hosts#cpuMs} for the current processes. */
  public LongSupplier cpuMs(String thread, Runnable poll) {
    return hosts.cpuMs(processes(), thread, poll);
  }

  /** Connects a client and waits until operations can be offered. */
  public LoadTarget connect(LoadTarget.AnswerSink sink) {
    return connector.apply(sink);
  }

  /** Connects the client and the subscriber of the headline workload, and waits for both. */
  public LoadTarget connect(LoadTarget.AnswerSink sink, Recipients recipients) {
    throw new UnsupportedOperationException("it does not deliver outputs");
  }

  /** Connects sessions that share a polled driver and one load, and waits for them. */
  public LoadTarget connectPolled(int count, LoadTarget.AnswerSink sink) {
    throw new CommandException("only Hotpair has polled sessions. Omit --peer");
  }

  /** Returns whether subscribers still receive every output if the leader fails. */
  public boolean keepsOutputsOnFailover() {
    return false;
  }

  /** Returns the settings for connecting a Hotpair client to this system. */
  public Settings clientSettings() {
    throw new UnsupportedOperationException("it is not a Hotpair cluster");
  }

  /**
   * Returns the current leader's id, or -1 if it is unknown. A system without elections returns 0.
   */
  public int leader() {
    return 0;
  }

  /** Returns the ids of all nodes that have been the leader. */
  public Set<Integer> leaders() {
    return Set.of(leader());
  }

  /** Returns whether all nodes have finished their own warm-up, if the system has one. */
  public boolean isWarm() {
    return true;
  }

  /**
   * Returns how often a running node has been suspected since the given time, or empty if the
   * system does not log suspicions.
   *
   * @param killedNodeId a node that was rightly suspected, or a negative number
   */
  public OptionalLong falseSuspicions(long fromNs, int killedNodeId) {
    return OptionalLong.empty();
  }

  /** Returns whether all nodes are serving. */
  public boolean isFullyRedundant() {
    return processes().stream().allMatch(ChildProcess::isAlive);
  }

  /** Returns a number that grows whenever a node drops out, or the leader changes. */
  public long disruptions() {
    return 0;
  }

  /** Waits for a node that the warm-up has driven out, and returns {@link #disruptions}. */
  public long awaitRedundancy(Runnable poll) {
    await(
        "the return of all nodes",
        START_TIMEOUT_S,
        this::isFullyRedundant,
        () -> {
          fleet.requireAlive();
          poll.run();
        });
    return disruptions();
  }

  /**
   * Throws unless all nodes have been serving since {@link #disruptions} had the given value. A
   * cluster that has lost a node can be faster, because it replicates less.
   */
  public void requireUndisrupted(long before) {
    fleet.requireAlive();
    if (!isFullyRedundant() || disruptions() != before) {
      throw new CommandException(
          "a node left the cluster under load, so the run is invalid. Lower the rate, or raise the failure-detection timeout");
    }
  }

  /** Returns the latest process of each node and watchdog. Clients are not included. */
  public List<ChildProcess> processes() {
    return fleet.all();
  }

  /** Returns those of the {@link #processes} that only detect the nodes' failures. */
  public List<ChildProcess> watchdogs() {
    return List.of();
  }

  /** Returns a node's latest process. */
  public ChildProcess node(int nodeId) {
    return fleet.process(Site.nameOf(nodeId));
  }

  /** Starts or restarts a node. */
  public void start(int nodeId) {
    fleet.start(Site.nameOf(nodeId));
  }

  /**
   * Isolates a node from the network.
   *
   * @param isFromNodesOnly whether to keep the node's links to the watchdog and the clients
   */
  public void cut(int nodeId, boolean isFromNodesOnly) {
    throw new UnsupportedOperationException("no links to cut");
  }

  /** Ends all network partitions. */
  public void heal() {
    throw new UnsupportedOperationException("no links to heal");
  }

  /** Performs a planned switchover from the given node to another node. */
  public void move(int nodeId) {
    throw new UnsupportedOperationException("it does not support a switchover");
  }

  /**
   * Returns the duration of each failover step in microseconds, in order. Only steps that appear in
   * the system's logs are included.
   *
   * @param answerAfter maps a time to the time of the next answer
   */
  public Map<String, Double> steps(long killedAtNs, int nodeId, LongUnaryOperator answerAfter) {
    return Map.of();
  }

  /** Returns the number of operations in the leader's journal, or -1 if it is unknown. */
  public long operationsKept() {
    return -1;
  }

  /**
   * Returns the bytes allocated by an embedded node's duty threads, or empty if there is no
   * embedded node.
   */
  public OptionalLong allocatedBytes() {
    return OptionalLong.empty();
  }

  void startAll() {
    names.forEach(fleet::start);
  }

  /** Starts the processes, and waits until all nodes are serving. Closes the system on failure. */
  final RunningSystem launch() {
    try {
      startAll();
      await(
          "the assignment of all nodes' roles",
          START_TIMEOUT_S,
          this::isFullyRedundant,
          fleet::requireAlive);
      return this;
    } catch (RuntimeException e) {
      close();
      throw e;
    }
  }

  /**
   * Waits for a condition, and throws after the timeout.
   *
   * @param check throws if the condition can no longer become true
   */
  public static void await(String what, long timeoutS, BooleanSupplier condition, Runnable check) {
    try {
      if (!Polling.until(condition, timeoutS, STEP_MS, check::run)) {
        throw new CommandException(what + " did not happen within " + timeoutS + " s");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CommandException("interrupted while waiting: " + what, e);
    }
  }

  /** Stops the processes in the order in which they were started. */
  @Override
  public void close() {
    processes().forEach(ChildProcess::close);
  }
}
