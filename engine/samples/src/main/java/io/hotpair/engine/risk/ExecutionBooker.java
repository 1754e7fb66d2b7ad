package io.hotpair.engine.risk;

import io.hotpair.engine.orderbook.ExecutionReader;
import io.hotpair.engine.orderbook.sbe.ExecutionDecoder;
import io.hotpair.engine.orderbook.sbe.ReportStatus;

/**
 * Applies executions from the matching component. An order that bypassed the risk check changes
 * positions, but is not counted as open.
 */
final class ExecutionBooker {
  private static final long NO_OWNER = ExecutionDecoder.ownerNullValue();

  private final Exposures exposures;

  ExecutionBooker(Exposures exposures) {
    this.exposures = exposures;
  }

  /**
   * Applies an execution. One operation may produce several executions, each with the quantity that
   * then remains.
   */
  void book(ExecutionDecoder execution) {
    long orderId = execution.orderId();
    long originalId = execution.originalOrderId();
    if (originalId != 0) {
      endReplace(originalId, orderId, execution.status() == ReportStatus.REPLACED);
    }
    if (originalId == 0 || execution.status() == ReportStatus.REPLACED) {
      remaining(orderId, execution.remaining());
    }
    int symbolId = execution.symbolId();
    boolean isBuy = ExecutionReader.isBuy(execution);
    long owner = execution.owner();
    for (ExecutionDecoder.FillsDecoder fill : execution.fills()) {
      trade(owner, symbolId, isBuy, fill.quantity());
      trade(fill.makerOwner(), symbolId, !isBuy, fill.quantity());
      remaining(fill.makerOrderId(), fill.makerRemaining());
    }
  }

  private void endReplace(long originalId, long orderId, boolean isReplaced) {
    OpenOrder original = exposures.order(originalId);
    if (original == null) {
      return;
    }
    if (original.nextId() == orderId) {
      if (isReplaced) {
        exposures.replaced(original);
      } else {
        exposures.notReplaced(original);
      }
    } else if (isReplaced && !exposures.isTaken(orderId)) {
      // Another client replaced the order, and the replacement bypassed the risk check.
      exposures.remaining(original, 0);
    }
  }

  private void remaining(long orderId, long quantity) {
    OpenOrder order = exposures.order(orderId);
    if (order != null) {
      exposures.remaining(order, quantity);
    }
  }

  private void trade(long owner, int symbolId, boolean isBuy, long quantity) {
    if (owner != NO_OWNER) {
      exposures.trade(owner, symbolId, isBuy, quantity);
    }
  }
}
