package io.hotpair.fix;

import com.paritytrading.philadelphia.FIXMessage;
import io.hotpair.engine.service.Operation;

/** Validates and executes counterparties' order requests according to one service version. */
interface OrderRules {
  void onNewOrder(FixSession session, FIXMessage message, Operation source) throws Refusal;

  void onCancel(FixSession session, FIXMessage message, Operation source) throws Refusal;

  void onReplace(FixSession session, FIXMessage message, Operation source) throws Refusal;
}
