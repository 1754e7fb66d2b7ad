package io.hotpair.engine.client;

import io.hotpair.engine.config.IdlePolicy;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.internal.host.IdleMode;

/**
 * Chooses the idle strategy for the client and subscriber threads that run inside an application.
 */
final class ClientIdle {
  private ClientIdle() {}

  /**
   * Returns the idle mode that {@code hotpair.idle} selects, but treats "auto" as "wait". On a
   * large machine, "auto" would select yielding, and an idle application would then use a whole
   * core.
   */
  static IdleMode mode(Settings settings) {
    boolean isAuto = settings.getEnum(Setting.IDLE, IdlePolicy.class) == IdlePolicy.AUTO;
    return isAuto ? IdleMode.WAIT : IdleMode.of(settings, Setting.IDLE);
  }
}
