package io.hotpair.benchmarks.remote;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.hotpair.benchmarks.result.HostsResult;
import java.util.Map;

/** A message in an ssh session. Paths are relative to the session's directory. */
@JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME)
sealed interface Message {
  /** The launcher, or the agent, is still running and connected. */
  record Heartbeat() implements Message {}

  /** The agent has started. */
  record Ready() implements Message {}

  /** Tells the client's agent to run the benchmarks. */
  record Run(Job job) implements Message {}

  /** A request of the client's agent, which the launcher passes to a host. */
  record Call(long id, Role role, Request request) implements Message {}

  /** A message that the launcher passes to the client's agent. */
  sealed interface ToClient extends Message {}

  /** The result of a {@link Call}, or the reason for its failure. */
  record Reply(long id, boolean hasFailed, String text) implements ToClient {}

  /** A line of a followed event log. */
  record Logged(String file, Map<String, Object> fields) implements ToClient {}

  /** A process has exited, with these last lines of output. */
  record Exited(long process, int code, String output) implements ToClient {}

  /** All results so far. */
  record Results(HostsResult result) implements Message {}

  /** The latencies of one measurement, as a compressed HdrHistogram. */
  record Latencies(String system, String load, long startMs, long endMs, String base64)
      implements Message {}

  /** The benchmarks have ended. The failure is empty unless they ended early. */
  record Ended(String failure) implements Message {}
}
