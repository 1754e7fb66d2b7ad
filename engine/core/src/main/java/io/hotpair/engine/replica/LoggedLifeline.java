package io.hotpair.engine.replica;

import io.hotpair.engine.events.EventLog;
import io.hotpair.engine.events.Notices;
import io.hotpair.engine.internal.lifeline.LifelineListener;
import java.net.InetSocketAddress;

/** Whether a node has its lifeline to a watchdog, in its event log and for operators. */
final class LoggedLifeline implements LifelineListener {
  private final EventLog log;
  private final String notice;

  LoggedLifeline(EventLog log, InetSocketAddress watchdog) {
    this.log = log;
    notice = "lifeline." + watchdog.getHostString() + ":" + watchdog.getPort();
  }

  @Override
  public void onMissing(String why) {
    log.event("noLifeline", "why", why);
    // While the watchdog is started again there is none either.
    log.notices()
        .raise(
            notice,
            "no lifeline to the watchdog: "
                + why
                + "; if this process dies, the watchdog has to wait out its silence",
            Notices.SETTLING_NS);
  }

  @Override
  public void onHeld() {
    log.event("lifelineHeld");
    log.notices().clear(notice);
  }
}
