package io.hotpair.engine.lab.simulator.scripts;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.lab.simulator.base.Trace;
import io.hotpair.engine.lab.simulator.base.Violation;
import io.hotpair.engine.lab.simulator.cluster.BugInjector;
import io.hotpair.engine.lab.simulator.cluster.SimNode;
import io.hotpair.engine.lab.simulator.cluster.SimRun;
import io.hotpair.engine.lab.simulator.plan.RunKind;
import io.hotpair.engine.lab.simulator.plan.RunLimits;
import io.hotpair.engine.lab.simulator.plan.SimulationOptions;
import io.hotpair.engine.lab.simulator.service.UserService;
import java.lang.reflect.Field;
import java.util.Arrays;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
@Tag("optimized")
class GrowingArrayTest implements BugInjector {
  private static final int GROWS_AT_SEQUENCE = 500;
  private static final int GROWN_LENGTH = 1 << 16;

  @Test
  void shouldFailALongLifeInWhichAnArrayGrowsEquallyOnAllNodes() {
    SimulationOptions options =
        new SimulationOptions(RunKind.LONG_LIFE, 2, 1, Set.of(), UserService.NONE);
    SimRun sim =
        new SimRun(2, options, RunLimits.ALL.withOperations(100), null, this, new Trace(0));

    Violation violation = assertThrows(Violation.class, new LongLife(sim, sim.newRandom())::run);

    assertTrue(
        violation.getMessage().contains("positions of node-0 has size " + GROWN_LENGTH),
        violation::getMessage);
  }

  @Override
  public void beforeStep(SimNode node) {
    try {
      Object feed = node.pipeline().ingress().operations();
      Object table = field(feed, "waiting").get(feed);
      Field positions = field(table, "positions");
      long[] array = (long[]) positions.get(table);
      if (node.pipeline().applied() >= GROWS_AT_SEQUENCE && array.length < GROWN_LENGTH) {
        positions.set(table, Arrays.copyOf(array, GROWN_LENGTH));
      }
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("choose another array of the node", e);
    }
  }

  private static Field field(Object owner, String name) throws NoSuchFieldException {
    Field field = owner.getClass().getDeclaredField(name);
    field.setAccessible(true);
    return field;
  }
}
