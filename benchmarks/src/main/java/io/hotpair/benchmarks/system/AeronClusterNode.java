package io.hotpair.benchmarks.system;

import io.aeron.ChannelUriStringBuilder;
import io.aeron.CommonContext;
import io.aeron.Counter;
import io.aeron.archive.Archive;
import io.aeron.archive.ArchiveThreadingMode;
import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.MinMulticastFlowControlSupplier;
import io.hotpair.engine.internal.host.PinnedAgent;
import io.hotpair.engine.process.loading.ServiceKind;
import io.hotpair.engine.process.server.Lifetime;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentInvoker;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.NoOpLock;

/** An Aeron Cluster node, configured as in Aeron's own samples. */
public final class AeronClusterNode {
  private static final String UDP = "aeron:udp?endpoint=";
  private static final int TERM_LENGTH = 16 << 20;
  private static final int MAX_SESSIONS = 128;
  private static final long WATCH_MS = 2;
  private static final long ACTIVE_TIMEOUT_S = 40;
  private static final long ACTIVE_WAIT_MS = 250;

  private AeronClusterNode() {}

  /**
   * Runs until standard input closes or a signal arrives.
   *
   * @param arguments the node id, base port, data directory, shared-memory directory, service,
   *     heartbeat timeout in ms (0 for the default), idle strategy, MTU, core (negative for any
   *     core), threading mode, whether to fsync, all nodes' addresses, a core for each busy thread
   *     (or none), and the log's transport
   */
  public static void main(String[] arguments) {
    Lifetime lifetime = new Lifetime(true);
    try {
      runOnceInactive(arguments, lifetime);
      System.exit(0);
    } catch (IOException | InterruptedException | RuntimeException e) {
      // Exit explicitly, because Aeron's threads could keep the failed process alive.
      e.printStackTrace();
      System.exit(1);
    }
  }

  /**
   * Starts the node, retrying while Aeron refuses to start. Aeron considers the mark files of a
   * killed process active for 10 s.
   */
  private static void runOnceInactive(String[] arguments, Lifetime lifetime)
      throws IOException, InterruptedException {
    long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(ACTIVE_TIMEOUT_S);
    while (true) {
      try {
        run(arguments, lifetime);
        return;
      } catch (IllegalStateException e) {
        boolean isActive = String.valueOf(e.getMessage()).startsWith("active ");
        if (!isActive || System.nanoTime() - deadlineNs > 0) {
          throw e;
        }
        Thread.sleep(ACTIVE_WAIT_MS);
      }
    }
  }

  private static void run(String[] arguments, Lifetime lifetime)
      throws IOException, InterruptedException {
    int nodeId = Integer.parseInt(arguments[0]);
    AeronClusterPorts ports =
        new AeronClusterPorts(
            List.of(arguments[11].split(",", -1)), Integer.parseInt(arguments[1]));
    Path directory = Path.of(arguments[2]);
    String aeron = Path.of(arguments[3]).resolve("node-" + nodeId).toString();
    ServiceKind service = ServiceKind.of(arguments[4], "");
    long heartbeatTimeoutMs = Long.parseLong(arguments[5]);
    AeronClusterTuning tuning =
        new AeronClusterTuning(
            AeronClusterTuning.Idle.valueOf(arguments[6]),
            AeronClusterTuning.Threads.valueOf(arguments[9]),
            Boolean.parseBoolean(arguments[10]),
            AeronClusterTuning.Log.valueOf(arguments[13]));
    Supplier<IdleStrategy> idle = tuning.idle()::newStrategy;
    ThreadFactory threads = pinning(arguments[12]);
    Path home = directory.resolve("node-" + nodeId);
    // Threads started after this call inherit the affinity.
    PinnedAgent.pin(Integer.parseInt(arguments[8]));
    try (PeerEvents events = new PeerEvents(directory, nodeId)) {
      AeronArchive.Context archive = archiveClient(aeron);
      ConsensusModule.Context consensus =
          consensus(nodeId, ports, home, idle, archive.clone())
              .logChannel(logChannel(nodeId, ports, tuning.log()))
              .threadFactory(threads)
              .fileSyncLevel(tuning.fileSyncLevel());
      if (heartbeatTimeoutMs != AeronClusterSystem.DEFAULT_TIMEOUT) {
        new AeronClusterTimeouts(heartbeatTimeoutMs).apply(consensus);
      }
      try (MediaDriver driver =
              MediaDriver.launch(driver(aeron, tuning, Integer.parseInt(arguments[7]), threads));
          Archive recorder =
              Archive.launch(
                  archive(driver, ports.archive(nodeId), home, idle)
                      .replicationChannel(UDP + ports.ephemeral(nodeId))
                      .threadFactory(threads)
                      .fileSyncLevel(tuning.fileSyncLevel())
                      .catalogFileSyncLevel(tuning.fileSyncLevel()));
          AgentRunner invoker = invokeIfNeeded(recorder, idle.get(), threads);
          ConsensusModule module = ConsensusModule.launch(consensus.aeronDirectoryName(aeron));
          ClusteredServiceContainer container =
              ClusteredServiceContainer.launch(
                  new ClusteredServiceContainer.Context()
                      .aeronDirectoryName(aeron)
                      .archiveContext(archive.clone())
                      .clusterDir(home.resolve("cluster").toFile())
                      .idleStrategySupplier(idle)
                      .threadFactory(threads)
                      .clusteredService(new AeronClusterService(service.newService(), events))
                      .errorHandler(errors("service")))) {
        watch(module.context().electionStateCounter(), events, lifetime);
      }
    }
  }

  /** Returns a factory that pins successive threads to the listed cores, if there are any. */
  private static ThreadFactory pinning(String list) {
    Iterator<String> cores =
        Stream.of(list.split(",", -1)).filter(core -> !core.isEmpty()).iterator();
    return work -> {
      int core = cores.hasNext() ? Integer.parseInt(cores.next()) : PinnedAgent.ANY_CORE;
      return new Thread(() -> {
        PinnedAgent.pin(core);
        work.run();
      });
    };
  }

  /**
   * Polls the election state counter, which is the consensus module's only signal that an election
   * has ended.
   */
  private static void watch(Counter election, PeerEvents events, Lifetime lifetime)
      throws InterruptedException {
    System.gc(); // Collect the startup garbage, as the nodes of the other systems do.
    while (!lifetime.endsWithin(WATCH_MS)) {
      if (!election.isClosed()) {
        events.settled(election.get() == ElectionState.CLOSED.code());
      }
    }
  }

  private static MediaDriver.Context driver(
      String aeron, AeronClusterTuning tuning, int mtuLength, ThreadFactory threads) {
    return tuning
        .nodeDriver(mtuLength)
        .aeronDirectoryName(aeron)
        .sharedThreadFactory(threads)
        .conductorThreadFactory(threads)
        .senderThreadFactory(threads)
        .receiverThreadFactory(threads)
        .multicastFlowControlSupplier(new MinMulticastFlowControlSupplier())
        .errorHandler(errors("driver"));
  }

  private static Archive.Context archive(
      MediaDriver driver, String endpoint, Path home, Supplier<IdleStrategy> idle) {
    AgentInvoker invoker = driver.sharedAgentInvoker();
    return new Archive.Context()
        .aeronDirectoryName(driver.aeronDirectoryName())
        .mediaDriverAgentInvoker(invoker)
        .archiveDir(home.resolve("archive").toFile())
        .controlChannel(UDP + endpoint)
        .localControlChannel("aeron:ipc?term-length=64k")
        .recordingEventsEnabled(false)
        .threadingMode(invoker == null ? ArchiveThreadingMode.SHARED : ArchiveThreadingMode.INVOKER)
        .idleStrategySupplier(idle)
        .errorHandler(errors("archive"));
  }

  /**
   * Starts one thread for an archive in invoker mode, which also runs the media driver. Returns
   * null if both have their own threads.
   */
  private static AgentRunner invokeIfNeeded(
      Archive archive, IdleStrategy idle, ThreadFactory threads) {
    AgentInvoker invoker = archive.invoker();
    if (invoker == null) {
      return null;
    }
    Agent agent =
        new Agent() {
          @Override
          public int doWork() {
            return invoker.invoke();
          }

          @Override
          public String roleName() {
            return "archive-and-driver";
          }
        };
    AgentRunner runner = new AgentRunner(idle, errors("archive"), null, agent);
    AgentRunner.startOnThread(runner, threads);
    return runner;
  }

  private static AeronArchive.Context archiveClient(String aeron) {
    return new AeronArchive.Context()
        .lock(NoOpLock.INSTANCE)
        .controlRequestChannel("aeron:ipc?term-length=64k")
        .controlResponseChannel("aeron:ipc?term-length=64k")
        .aeronDirectoryName(aeron);
  }

  private static ConsensusModule.Context consensus(
      int nodeId,
      AeronClusterPorts ports,
      Path home,
      Supplier<IdleStrategy> idle,
      AeronArchive.Context archive) {
    return new ConsensusModule.Context()
        .clusterMemberId(nodeId)
        .maxConcurrentSessions(MAX_SESSIONS)
        .clusterMembers(ports.members())
        .clusterDir(home.resolve("cluster").toFile())
        .ingressChannel("aeron:udp?term-length=16m")
        .egressChannel("aeron:udp?term-length=16m")
        .replicationChannel(UDP + ports.ephemeral(nodeId))
        .archiveContext(archive)
        .idleStrategySupplier(idle)
        .errorHandler(errors("consensus module"));
  }

  private static String logChannel(
      int nodeId, AeronClusterPorts ports, AeronClusterTuning.Log log) {
    ChannelUriStringBuilder uri =
        new ChannelUriStringBuilder().media(CommonContext.UDP_MEDIA).termLength(TERM_LENGTH);
    return switch (log) {
      case MULTICAST ->
          uri.endpoint(ports.logGroup()).networkInterface(ports.addresses().get(nodeId)).build();
      case MULTI_DESTINATION_CAST ->
          uri.controlMode(CommonContext.MDC_CONTROL_MODE_MANUAL)
              .controlEndpoint(ports.logControl(nodeId))
              .build();
    };
  }

  private static ErrorHandler errors(String who) {
    return error -> System.err.println(who + ": " + error);
  }
}
