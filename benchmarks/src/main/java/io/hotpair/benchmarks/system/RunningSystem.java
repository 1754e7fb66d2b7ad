package io.hotpair.benchmarks.system;

import io.hotpair.engine.config.Settings;
import io.hotpair.engine.harness.ChildProcess;
import io.hotpair.engine.harness.Polling;
import io.hotpair.engine.harness.ProcessFleet;
import io.hotpair.engine.harness.Site;
import io.hotpair.engine.harness.load.LoadTarget;
import io.hotpair.engine.process.CommandException;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongUnaryOperator;

/** A system whose processes run. One thread, but for the targets. */
public class RunningSystem implements AutoCloseable {
  static final long START_TIMEOUT_S = 60;
  private static final long STEP_MS = 1;

  final ProcessFleet fleet;
  private final List<String> names;
  private final Function<LoadTarget.AnswerSink, LoadTarget> connector;

  /**
   * None of its processes runs yet; they end with the scratch at the latest. A node's is called as
   * {@link Site#nameOf} has it.
   */
  RunningSystem(
      Scratch scratch,
      List<String> names,
      ProcessFleet.Commands commands,
      Function<LoadTarget.AnswerSink, LoadTarget> connector) {
    fleet = scratch.newFleet(commands);
    this.names = names;
    this.connector = connector;
  }

  /** Connects a client and waits until operations can be offered. */
  public LoadTarget connect(LoadTarget.AnswerSink sink) {
    return connector.apply(sink);
  }

  /** The settings with which a Hotpair client reaches this system. */
  public Settings clientSettings() {
    throw new UnsupportedOperationException("it is not a Hotpair cluster");
  }

  /** The node that leads now, which is the first where nobody is elected; -1 if none is known. */
  public int leader() {
    return 0;
  }

  /** Whether all nodes serve. */
  public boolean isWhole() {
    return processes().stream().allMatch(ChildProcess::isAlive);
  }

  /** Its latest processes, without clients. */
  public List<ChildProcess> processes() {
    return fleet.all();
  }

  /** The latest process of a node. */
  public ChildProcess node(int nodeId) {
    return fleet.process(Site.nameOf(nodeId));
  }

  /** Starts a node, also one that has died. */
  public void start(int nodeId) {
    fleet.start(Site.nameOf(nodeId));
  }

  /** Cuts a node's links, but for those to watchdog and clients if only nodes are meant. */
  public void cut(int nodeId, boolean isFromNodesOnly) {
    throw new UnsupportedOperationException("no links to cut");
  }

  /** Makes all links good again. */
  public void heal() {
    throw new UnsupportedOperationException("no links to heal");
  }

  /** Has another node lead than this one while all live. */
  public void move(int nodeId) {
    throw new UnsupportedOperationException("it does not support a switchover");
  }

  /**
   * The steps of a failover in microseconds, in order, as far as the system's own logs tell them.
   * The function tells when the first answer came from a moment on.
   */
  public Map<String, Double> steps(long killedAtNs, int nodeId, LongUnaryOperator answerAfter) {
    return Map.of();
  }

  /** Operations in the leader's journal; -1 if it cannot be told. */
  public long operationsKept() {
    return -1;
  }

  /** What the duty threads of a node in this process have allocated; empty if there is none. */
  public OptionalLong allocatedBytes() {
    return OptionalLong.empty();
  }

  void startAll() {
    names.forEach(fleet::start);
  }

  /** Starts its processes, and waits until it is whole; it is closed if that fails. */
  final RunningSystem launch() {
    try {
      startAll();
      await(
          "the assignment of all nodes' roles",
          START_TIMEOUT_S,
          this::isWhole,
          fleet::requireAlive);
      return this;
    } catch (RuntimeException e) {
      close();
      throw e;
    }
  }

  /** Waits, within bounds, for processes to do something; the check throws if they never will. */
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

  /** Ends its processes in the order of their start. */
  @Override
  public void close() {
    processes().forEach(ChildProcess::close);
  }
}
