package io.hotpair.gateway.access;

import sun.misc.Signal;

/** Intercepts SIGHUP, which would otherwise end the JVM. */
public final class Hangup {
  private Hangup() {}

  /** Runs the action on a separate thread for each signal, instead of any earlier action. */
  public static void handle(Runnable action) {
    try {
      Signal.handle(new Signal("HUP"), signal -> action.run());
    } catch (IllegalArgumentException e) {
      // With -Xrs, the JVM handles no signals. Changed files are still noticed.
    }
  }
}
