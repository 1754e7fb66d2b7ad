package io.hotpair.benchmarks.system;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.lab.harness.ChildProcess;
import io.hotpair.engine.lab.harness.Testbed;
import io.hotpair.testing.TestFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks the CPU affinity of the threads in real node processes, as reported by Linux. */
@EnabledOnOs(OS.LINUX)
class NodeCoresIT {
  private static final int SIZE = 100;
  private static final int MTU = 1408;

  // Linux truncates thread names to 15 characters.
  private static final String SEQUENCING_THREAD = "[hotpair-sequen";
  private static final String PEER_THREAD = "consensus-modul";

  @TempDir private Path directory;

  @Test
  void shouldKeepEachNodesSequencingThreadOnACoreOfItsOwn() {
    assertEquals(
        List.of(core(0), core(1)), coresOf(hotpair(CorePlacement.SPREAD), 2, SEQUENCING_THREAD));
  }

  @Test
  void shouldNotPinThreadsWithPlacementAny() {
    String all = allowed(Path.of("/proc/self"));
    assertEquals(
        List.of(Set.of(all), Set.of(all)),
        coresOf(hotpair(CorePlacement.ANY), 2, SEQUENCING_THREAD));
  }

  @Test
  void shouldKeepThePeersThreadsOnThatCoreToo() {
    BenchSystem peer =
        new AeronClusterSystem(
            SIZE,
            AeronClusterSystem.DEFAULT_TIMEOUT,
            new AeronClusterTuning(
                AeronClusterTuning.Idle.BACKOFF,
                AeronClusterTuning.Threads.SHARED,
                false,
                AeronClusterTuning.Log.MULTICAST),
            MTU,
            CorePlacement.SPREAD,
            false);
    assertEquals(List.of(core(0), core(1), core(2)), coresOf(peer, 3, PEER_THREAD));
  }

  @Test
  void shouldPinADedicatedDriversThreads() {
    BenchSystem system =
        HotpairSystem.of(
            SIZE,
            CorePlacement.ANY,
            Map.of(
                "hotpair.threads",
                "dedicated",
                "hotpair.idle",
                "wait",
                "hotpair.cpu.sender",
                core(0).iterator().next(),
                "hotpair.cpu.receiver",
                core(1).iterator().next()));
    try (Scratch scratch = Scratch.create(directory, system.name());
        RunningSystem running = system.start(scratch)) {
      assertEquals(core(0), coresOf(running.node(0), "sender"));
      assertEquals(core(1), coresOf(running.node(0), "receiver"));
      assertEquals(
          Set.of(allowed(Path.of("/proc/self"))), coresOf(running.node(0), "driver-conduct"));
    }
  }

  @Test
  void shouldReserveTheLastCoresOfANamedHostForHotpairsDutyThreads() {
    BenchSystem system =
        HotpairSystem.of(
            SIZE,
            CorePlacement.ANY,
            Map.of("hotpair.threads", "dedicated", "hotpair.idle", "wait"));
    assertOnlyBusy(system, "hotpair-sequen", "hotpair-apply");
  }

  @ParameterizedTest
  @CsvSource({
    "INVOKER, archive-and-dri",
    "SHARED, archive-conduct /dev/shm/",
    "DEDICATED, archive-conduct driver-conducto sender receiver"
  })
  void shouldReserveTheLastCoresOfANamedHostForThePeersThreads(
      AeronClusterTuning.Threads threads, String names) {
    var tuning =
        new AeronClusterTuning(
            AeronClusterTuning.Idle.SLEEP,
            threads,
            false,
            AeronClusterTuning.Log.MULTI_DESTINATION_CAST);
    assertOnlyBusy(
        new AeronClusterSystem(
            SIZE, AeronClusterSystem.DEFAULT_TIMEOUT, tuning, MTU, CorePlacement.ANY, false),
        (names + " " + PEER_THREAD + " clustered-servi").split(" ", -1));
  }

  /**
   * Gives each process this machine's first core, and then its second once for each busy thread.
   */
  private void assertOnlyBusy(BenchSystem system, String... threads) {
    List<Integer> numbers = new ArrayList<>(List.of(CorePlacement.SPREAD.coreOf(0)));
    numbers.addAll(Collections.nCopies(threads.length, CorePlacement.SPREAD.coreOf(1)));
    InvocationHandler named =
        (proxy, method, arguments) ->
            switch (method.getName()) {
              case "isLocal" -> false;
              case "cores" -> new Cores(numbers);
              case "address" -> arguments[0].equals(Testbed.CLIENT) ? "127.0.0.2" : "127.0.0.1";
              default -> method.invoke(Hosts.LOCAL, arguments);
            };
    Hosts hosts =
        (Hosts)
            Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Hosts.class}, named);
    try (Scratch scratch = Scratch.create(hosts, directory, system.name());
        RunningSystem running = system.start(scratch)) {
      for (String thread : threads) {
        assertEquals(core(1), coresOf(running.node(0), thread), thread);
      }
      assertEquals(core(0), coresOf(running.node(0), "C1 Compiler"));
    }
  }

  private static Set<String> core(int nodeId) {
    return Set.of(Integer.toString(CorePlacement.SPREAD.coreOf(nodeId)));
  }

  private static BenchSystem hotpair(CorePlacement cores) {
    return HotpairSystem.of(SIZE, cores, Map.of("hotpair.idle", "wait"));
  }

  /** Returns, for each node, the allowed cores of its threads with the given name. */
  private List<Set<String>> coresOf(BenchSystem system, int nodes, String threadName) {
    try (Scratch scratch = Scratch.create(directory, system.name());
        RunningSystem running = system.start(scratch)) {
      return IntStream.range(0, nodes)
          .mapToObj(nodeId -> coresOf(running.node(nodeId), threadName))
          .toList();
    }
  }

  private static Set<String> coresOf(ChildProcess process, String threadName) {
    try (Stream<Path> threads = Files.list(Path.of("/proc/" + process.pid() + "/task"))) {
      return threads
          .filter(thread -> nameOf(thread).startsWith(threadName))
          .map(NodeCoresIT::allowed)
          .collect(Collectors.toSet());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Returns a thread's name, or an empty string if the thread has exited, as compiler threads do.
   */
  private static String nameOf(Path thread) {
    try {
      return Files.readString(thread.resolve("comm"));
    } catch (IOException e) {
      if (Files.exists(thread)) {
        throw new UncheckedIOException(e);
      }
      return "";
    }
  }

  private static String allowed(Path thread) {
    return TestFiles.text(thread.resolve("status"))
        .lines()
        .filter(line -> line.startsWith("Cpus_allowed_list:"))
        .map(line -> line.substring(line.indexOf(':') + 1).strip())
        .findFirst()
        .orElseThrow();
  }
}
