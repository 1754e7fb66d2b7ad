package io.hotpair.engine.internal.host;

import org.agrona.concurrent.Agent;

/** An agent that adds behavior to another agent, and shares its name and life cycle. */
public interface AgentWrapper extends Agent {
  Agent agent();

  @Override
  default void onStart() {
    agent().onStart();
  }

  @Override
  default void onClose() {
    agent().onClose();
  }

  @Override
  default String roleName() {
    return agent().roleName();
  }
}
