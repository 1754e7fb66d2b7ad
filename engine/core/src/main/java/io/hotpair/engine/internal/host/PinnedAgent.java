package io.hotpair.engine.internal.host;

import net.openhft.affinity.Affinity;
import org.agrona.concurrent.Agent;

/** An agent whose thread stays on a core. */
public final class PinnedAgent implements Agent {
  /** Any core. */
  public static final int ANY_CORE = -1;

  private final Agent agent;
  private final int core;

  /**
   * Creates it.
   *
   * @param core to stay on; negative for any.
   */
  public PinnedAgent(Agent agent, int core) {
    this.agent = agent;
    this.core = core;
  }

  /**
   * Keeps the calling thread, and those that it starts, on a core.
   *
   * @param core its number; negative for any.
   */
  public static void pin(int core) {
    if (core >= 0) {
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
