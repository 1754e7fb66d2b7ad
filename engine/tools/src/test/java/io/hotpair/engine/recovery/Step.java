package io.hotpair.engine.recovery;

import java.io.IOException;

/**
 * The steps of a walk. Any step can follow any other.
 *
 * <p>Without options, {@code empty_node} first starts the node with another service, which must be
 * refused. {@code return_node} ignores its options if the node is from a rival or replaced cluster.
 */
enum Step {
  FAILOVER,
  TAKEOVER,
  POWER_FAILURE,
  ACCEPT,
  MOVE_CLUSTER,
  ROLL_BACK,
  PROMOTE,
  PROMOTE_WITHOUT_REGISTER,
  PROMOTE_EACH,
  SKIP,
  REPAIR,
  EMPTY_NODE,
  PRUNE,
  BACKUP,
  RESTORE,
  RESTORE_EARLIER,
  IMPORT,
  RETURN_NODE,
  RETURN_WATCHDOG,
  ADD_OBSERVER,
  PROMOTE_OBSERVER,
  UPGRADE,
  HANG;

  void run(Procedures procedures, Variant variant) throws IOException, InterruptedException {
    switch (this) {
      case FAILOVER -> procedures.failOver(variant);
      case TAKEOVER -> procedures.takeOver();
      case POWER_FAILURE -> procedures.losePower();
      case ACCEPT -> procedures.acceptVolume();
      case MOVE_CLUSTER -> procedures.moveCluster();
      case ROLL_BACK -> procedures.rollBack();
      case PROMOTE -> procedures.promote();
      case PROMOTE_WITHOUT_REGISTER -> procedures.promoteWithoutRegister();
      case PROMOTE_EACH -> procedures.promoteEach();
      case SKIP -> procedures.skip();
      case REPAIR -> procedures.repair(variant);
      case EMPTY_NODE -> procedures.emptyNode(variant);
      case PRUNE -> procedures.prune(variant);
      case BACKUP -> procedures.backUp();
      case RESTORE -> procedures.restore();
      case RESTORE_EARLIER -> procedures.restoreEarlier();
      case IMPORT -> procedures.importState();
      case RETURN_NODE -> procedures.returnNode(variant);
      case RETURN_WATCHDOG -> procedures.returnWatchdog();
      case ADD_OBSERVER -> procedures.addObserver(variant);
      case PROMOTE_OBSERVER -> procedures.promoteObserver();
      case UPGRADE -> procedures.upgrade();
      case HANG -> procedures.hang();
    }
  }
}
