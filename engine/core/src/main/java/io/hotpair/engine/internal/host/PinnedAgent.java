package io.hotpair.engine.internal.host;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import java.util.BitSet;
import net.openhft.affinity.Affinity;
import org.agrona.concurrent.Agent;

/** Wraps an agent and pins its thread to a core. {@link #ANY_CORE} disables pinning. */
public record PinnedAgent(Agent agent, int core) implements AgentWrapper {
  public static final int ANY_CORE = -1;

  /**
   * Pins the calling thread, and any threads that it starts later, to a core. Does nothing if
   * {@code core} is negative.
   */
  public static void pin(int core) {
    if (core >= 0) {
      NativeAccess.require(); // without JNA, Affinity silently does nothing
      Affinity.setAffinity(core);
    }
  }

  /** Returns the core that a setting names, or refuses the setting if {@link #pin} would fail. */
  public static int coreOf(Settings settings, Setting setting) {
    int core = settings.getInt(setting);
    if (!canPin(core)) {
      throw settings
          .refuse(
              setting,
              "this process cannot use that core. Choose one that lscpu lists and its cpuset allows, or -1")
          .retryable();
    }
    return core;
  }

  /** Returns whether {@link #pin} works. An isolated core does, although no thread has it yet. */
  private static boolean canPin(int core) {
    if (core < 0) {
      return true;
    }
    NativeAccess.require();
    BitSet own = Affinity.getAffinity();
    try {
      Affinity.setAffinity(core);
      return true;
    } catch (IllegalStateException e) {
      return false;
    } finally {
      Affinity.setAffinity(own);
    }
  }

  @Override
  public void onStart() {
    pin(core);
    agent.onStart();
  }

  @Override
  public int doWork() throws Exception {
    return agent.doWork();
  }
}
