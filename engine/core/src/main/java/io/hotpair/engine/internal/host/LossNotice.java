package io.hotpair.engine.internal.host;

import io.hotpair.engine.events.NoticeCode;
import io.hotpair.engine.events.Notices;
import io.hotpair.engine.kernel.model.LastLoss;
import io.hotpair.engine.kernel.model.ViewNumbers;

/** Raises a notice until an operator has confirmed a loss (H2). It allocates only for a change. */
public final class LossNotice {
  private static final String KEY = "lossUnconfirmed";

  private final Notices notices;
  private long shownEpoch;

  public LossNotice(Notices notices) {
    this.notices = notices;
  }

  public void update(LastLoss loss) {
    long epoch = loss.isUnconfirmed() ? loss.epoch() : 0;
    if (epoch == shownEpoch) {
      return;
    }
    shownEpoch = epoch;
    if (epoch == 0) {
      notices.clear(KEY);
    } else {
      notices.raise(
          NoticeCode.LOSS_UNCONFIRMED,
          KEY,
          "Acknowledged operations may be LOST, because all members have restarted without fsyncing them (before epoch "
              + ViewNumbers.format(epoch)
              + "). Reconcile them with the clients, then run 'hotpair accept-loss' on the watchdog's host.");
    }
  }
}
