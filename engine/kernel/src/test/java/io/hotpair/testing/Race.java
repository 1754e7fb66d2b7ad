package io.hotpair.testing;

import static org.jetbrains.lincheck.datastructures.ManagedStrategyGuaranteeKt.forClasses;

import java.lang.reflect.Method;
import java.util.List;
import java.util.stream.IntStream;
import org.jetbrains.kotlinx.lincheck.Actor;
import org.jetbrains.kotlinx.lincheck.execution.ExecutionScenario;
import org.jetbrains.lincheck.datastructures.ModelCheckingOptions;
import org.jetbrains.lincheck.datastructures.Validate;
import org.jetbrains.lincheck.datastructures.verifier.EpsilonVerifier;

/**
 * A scenario for Lincheck's model checker, which switches threads at accesses to shared memory, and
 * prints an interleaving that fails. The checker assumes sequential consistency, so it does not
 * find a missing fence.
 *
 * <p>A subclass is public, and its constructor sets up the state and calls {@link #threads}. Tag
 * its test {@code slow} and {@code lincheck}.
 */
public abstract class Race {
  private Runnable[] threads;
  private Throwable failure;

  /** Sets what each thread does. */
  protected final void threads(Runnable... tasks) {
    threads = tasks;
  }

  /** Checks the state after all threads have ended. */
  protected abstract void verify();

  /** Called by Lincheck, which would take an exception for a valid result. */
  public final void run(int thread) {
    try {
      threads[thread].run();
    } catch (RuntimeException | AssertionError e) {
      failure = e;
    }
  }

  /** Called by Lincheck. */
  @Validate
  public final void validate() {
    if (failure != null) {
      throw new AssertionError(failure);
    }
    verify();
  }

  /** Runs new instances of this scenario in up to {@code limit} interleavings. */
  public final void check(int limit) throws NoSuchMethodException {
    Method run = Race.class.getMethod("run", int.class);
    List<List<Actor>> actors =
        IntStream.range(0, threads.length)
            .mapToObj(thread -> List.of(new Actor(run, List.of(thread))))
            .toList();
    Actor validation = new Actor(Race.class.getMethod("validate"), List.of());
    new ModelCheckingOptions()
        .iterations(0)
        .addCustomScenario(new ExecutionScenario(List.of(), actors, List.of(), validation))
        .invocationsPerIteration(limit)
        .minimizeFailedScenario(false)
        .verifier(EpsilonVerifier.class)
        // Lincheck cannot analyze these classes, so each of their calls counts as one access.
        .addGuarantee(
            forClasses(
                    "org.agrona.UnsafeApi",
                    "org.agrona.AbstractMutableDirectBuffer",
                    "org.agrona.concurrent.UnsafeBuffer")
                .allMethods()
                .treatAsAtomic())
        .check(getClass());
  }
}
