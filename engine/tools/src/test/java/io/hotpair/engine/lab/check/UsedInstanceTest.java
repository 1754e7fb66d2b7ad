package io.hotpair.engine.lab.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.cli.CommandRun;
import io.hotpair.engine.internal.check.UsedInstanceCheck;
import io.hotpair.engine.lab.simulator.service.UserOperations;
import io.hotpair.engine.process.standalone.OperationsRun;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.engine.service.SnapshotInput;
import io.hotpair.engine.simulation.Simulation;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UsedInstanceTest {
  private static final String CAUSE = "readSnapshot does not replace the whole state";
  private static final List<byte[]> ORDERS =
      IntStream.of(7, 8, 9, -7, 7, -8, -9, 8).mapToObj(id -> new byte[] {(byte) id}).toList();

  private static class Clearing extends OpenOrders {
    @Override
    public void readSnapshot(SnapshotInput input) {
      open.clear();
      super.readSnapshot(input);
    }
  }

  private static Optional<String> check(Supplier<ReplicatedService> services) {
    return UsedInstanceCheck.run(
        () ->
            new OperationsRun(
                services.get(), "", Optional.empty(), UserOperations.anonymous(ORDERS)),
        true);
  }

  private static void assertFault(String expected, Supplier<ReplicatedService> services) {
    String fault = check(services).orElseThrow();
    assertTrue(fault.startsWith(CAUSE) && fault.contains(expected), fault);
  }

  @Test
  void shouldFindKeptStateInTheNextSnapshot() {
    assertFault("writes another snapshot", OpenOrders::new);
  }

  @Test
  void shouldFindAKeptIndexThatOnlyLaterAnswersShow() {
    assertFault(
        "answers, outputs or digest() in the operations after",
        () ->
            new Clearing() {
              private final Set<Byte> index = new HashSet<>();

              @Override
              boolean apply(byte id) {
                super.apply(id);
                return id > 0 ? index.add(id) : index.remove((byte) -id);
              }
            });
  }

  @Test
  void shouldFindAServiceThatDemandsANewInstance() {
    assertFault(
        "throws java.lang.IllegalStateException: not empty in readSnapshot",
        () ->
            new OpenOrders() {
              @Override
              public void readSnapshot(SnapshotInput input) {
                if (!open.isEmpty()) {
                  throw new IllegalStateException("not empty");
                }
                super.readSnapshot(input);
              }
            });
  }

  @Test
  void shouldPassACapacityThatSurvivesClearing() {
    assertEquals(
        Optional.empty(),
        check(() ->
            new Clearing() {
              private int capacity;

              @Override
              boolean apply(byte id) {
                boolean hasChanged = super.apply(id);
                capacity = Math.max(capacity, open.size());
                return hasChanged;
              }

              @Override
              byte header() {
                return (byte) capacity;
              }
            }));
  }

  @Test
  void shouldNotBlameReadSnapshotForSharedState() {
    AtomicInteger shared = new AtomicInteger();
    assertEquals(
        Optional.empty(),
        check(() ->
            new Clearing() {
              @Override
              boolean apply(byte id) {
                return shared.incrementAndGet() % 2 == 0;
              }
            }));
  }

  @Test
  void shouldDiscardEveryInstance() {
    AtomicInteger inUse = new AtomicInteger();
    assertFault(
        "",
        () -> {
          inUse.incrementAndGet();
          return new OpenOrders() {
            @Override
            public void onInstanceDiscarded() {
              inUse.decrementAndGet();
            }
          };
        });
    assertEquals(0, inUse.get());
  }

  @Test
  void shouldFailASimulation() {
    Simulation simulation = Simulation.of(OpenOrders::new).operations(ORDERS).seeds(1, 1);
    assertTrue(assertThrows(AssertionError.class, simulation::run).getMessage().startsWith(CAUSE));
  }

  @Tag("slow")
  @ParameterizedTest
  @ValueSource(
      strings = {
        "check",
        "simulate --seeds=1 --kinds=transient --nodes=2 --trace=0",
        "drill --count=2000 --rate=1000 --warm-up=0 --set=hotpair.idle=wait"
      })
  void shouldNameTheCause(String command, @TempDir Path directory) throws IOException {
    Path file = directory.resolve("operations");
    try (DataOutputStream out = new DataOutputStream(Files.newOutputStream(file))) {
      for (byte[] order : ORDERS) {
        out.writeInt(order.length);
        out.write(order);
      }
    }
    List<String> arguments = new ArrayList<>(List.of(command.split(" ")));
    if (command.startsWith("drill")) {
      arguments.add("--dir=" + directory.resolve("drill"));
    }

    CommandRun run =
        CommandRun.of(arguments, "--service=" + OpenOrders.class.getName(), "--operations=" + file);

    assertEquals(1, run.exitCode(), run::toString);
    assertTrue((run.out() + run.err()).contains(CAUSE), run::toString);
  }
}
