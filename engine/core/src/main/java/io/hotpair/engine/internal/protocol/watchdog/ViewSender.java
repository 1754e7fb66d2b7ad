package io.hotpair.engine.internal.protocol.watchdog;

import io.hotpair.engine.internal.protocol.identity.Claim;
import io.hotpair.engine.internal.protocol.identity.Welcome;
import io.hotpair.engine.protocol.View;

/** Carries views to nodes. A lost one does no harm: it is told again. */
@FunctionalInterface
public interface ViewSender {
  /**
   * Sends the view to the incarnation of a node that was heard last; any other ignores it (P2).
   * Version 0 only says that the watchdog lives. Must not block.
   */
  void tell(View view, int nodeId, long incarnation);

  /**
   * All nodes were told a new view: it is to be on its way before the watchdog does anything else.
   */
  default void flush() {}

  /**
   * Asks all nodes what they keep of the register, and, unless the id is 0, to follow that one
   * alone from now on.
   */
  default void ask(long registerId) {}

  /**
   * Answers a process that wants to be let in. It asks again when the answer is lost. Must not
   * block.
   */
  default void answer(Claim claim, Welcome answer) {}
}
