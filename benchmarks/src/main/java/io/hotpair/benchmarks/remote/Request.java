package io.hotpair.benchmarks.remote;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.hotpair.benchmarks.result.HostFacts;
import io.hotpair.benchmarks.system.Hosts;
import io.hotpair.engine.internal.host.PortSearch;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Something for an agent to do on its host. Paths are relative to the session's directory. */
@JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME)
sealed interface Request {
  /** Does the work, and returns a result that can be written as JSON. */
  Object executeOn(Workplace host) throws IOException, InterruptedException;

  record Describe(NamedHost named, String role) implements Request {
    @Override
    public HostFacts executeOn(Workplace host) throws IOException {
      return HostProbe.describe(named, role);
    }
  }

  record ArePortsFree(int base) implements Request {
    private static final int PORTS = 100;

    @Override
    public Boolean executeOn(Workplace host) {
      return PortSearch.isFree(base, base + PORTS);
    }
  }

  /** Writes the given text files, and starts a process. */
  record Start(long process, List<String> command, Map<String, String> files, String output)
      implements Request {
    @Override
    public Boolean executeOn(Workplace host) throws IOException {
      host.start(process, command, files, output);
      return true;
    }
  }

  /** The signals that the rigs send. */
  enum Signal {
    TERM,
    KILL,
    STOP,
    CONT
  }

  record Send(long process, Signal signal) implements Request {
    @Override
    public Boolean executeOn(Workplace host) {
      host.signal(process, signal);
      return true;
    }
  }

  record Follow(String events) implements Request {
    @Override
    public Boolean executeOn(Workplace host) {
      host.follow(events);
      return true;
    }
  }

  record CpuMs(long process, String thread) implements Request {
    @Override
    public Long executeOn(Workplace host) {
      return host.cpuMs(process, thread);
    }
  }

  record CountOperations(String process, String directory) implements Request {
    @Override
    public Long executeOn(Workplace host) {
      return Hosts.LOCAL.countOperations(process, Path.of(directory));
    }
  }

  record Delete(String directory) implements Request {
    @Override
    public Boolean executeOn(Workplace host) {
      host.delete(directory);
      return true;
    }
  }
}
