package io.hotpair.samples;

import io.hotpair.engine.protocol.View;
import io.hotpair.engine.protocol.replica.ReplicaRole;
import io.hotpair.engine.replica.RoleListener;

/** Opens the application's gateway only while this replica is the primary. */
final class GatewaySwitch implements RoleListener {
  private volatile boolean isOpen;

  @Override
  public void onRoleChange(ReplicaRole role, View view) {
    isOpen = role == ReplicaRole.PRIMARY;
  }

  @Override
  public void onDropped(View view) {
    System.out.println("removed from the view; the primary is node " + view.primaryId());
  }

  @Override
  public void onCatchingUp(long applied, long of) {
    System.out.println("catching up: " + applied + " of " + of + " records");
  }

  boolean isOpen() {
    return isOpen;
  }
}
