package io.hotpair.engine.internal.host;

import net.openhft.affinity.Affinity;
import org.agrona.concurrent.Agent;

/** An agent whose thread stays on a core, unless that is {@link #ANY_CORE}. */
public record PinnedAgent(Agent agent, int core) implements Agent {
  public static final int ANY_CORE = -1;

  /** Keeps the calling thread, and those that it starts, on a core; negative for any. */
  public static void pin(int core) {
    if (core >= 0) {
      NativeAccess.require(); // without JNA, Affinity silently does nothing
      Affinity.setAffinity(core);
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

  @Override
  public void onClose() {
    agent.onClose();
  }

  @Override
  public String roleName() {
    return agent.roleName();
  }
}
