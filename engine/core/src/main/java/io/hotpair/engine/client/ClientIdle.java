package io.hotpair.engine.client;

import io.hotpair.engine.config.IdlePolicy;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.internal.host.IdleMode;

/** How the threads that this package starts inside an application idle. */
final class ClientIdle {
  private ClientIdle() {}

  /** On a large machine "auto" would yield, which costs an idle application a whole core. */
  static IdleMode mode(Settings settings) {
    boolean isAuto = settings.getEnum(Setting.IDLE, IdlePolicy.class) == IdlePolicy.AUTO;
    return isAuto ? IdleMode.WAIT : IdleMode.of(settings, Setting.IDLE);
  }
}
