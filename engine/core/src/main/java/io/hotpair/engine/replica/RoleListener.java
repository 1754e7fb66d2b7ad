package io.hotpair.engine.replica;

import io.hotpair.engine.protocol.View;
import io.hotpair.engine.protocol.replica.ReplicaRole;

/**
 * Receives a replica's role changes. Use it, for example, to open a gateway on the primary or to
 * raise an alert.
 *
 * <p>One background thread of the replica calls all methods, in the order of the events. A call
 * comes shortly after its event, so {@link Replica#role()} may already have changed again. A
 * listener may be slow, because it does not delay operations. Only {@link Replica#close()} waits
 * for it.
 *
 * <p>If a method throws an exception, Hotpair raises a notice and keeps serving. The call is not
 * repeated.
 */
public interface RoleListener {
  /**
   * Called when the replica's role has changed. When the replica fails or is closed, the last call
   * passes {@link ReplicaRole#RECOVERING} and {@link View#NONE}.
   *
   * @param role the new role.
   * @param view the view that assigned the role. It lists the members and the primary.
   */
  default void onRoleChange(ReplicaRole role, View view) {}

  /**
   * Called when the replica has installed a view, whether or not its role has changed. For example,
   * a primary learns here that its standby was dropped or has rejoined. If the role has changed,
   * {@link #onRoleChange} is called first.
   *
   * @param role the replica's role in the view.
   * @param view the new view. With fewer than two members, there is no standby.
   */
  default void onViewChange(ReplicaRole role, View view) {}

  /**
   * Called when the replica has been removed from the view while it was the primary or a hot
   * standby. Either the watchdog suspected that it had failed, or the other nodes could not reach
   * it. The replica catches up and rejoins automatically. This call comes before {@link
   * #onRoleChange}.
   *
   * @param view the new view, which does not contain this replica.
   */
  default void onDropped(View view) {}

  /**
   * Reports the progress of a replica that is catching up. Called twice a second while there is
   * progress.
   *
   * @param applied the sequence number of the last record that the replica has applied.
   * @param of the sequence number of the primary's last record, as far as this replica knows.
   */
  default void onCatchingUp(long applied, long of) {}

  /**
   * Called when the replica's state differs from the primary's state. The replica has stopped, and
   * you must close it. The failure handler is called as well.
   *
   * @param sequence the sequence number of the record after which the digests differed.
   */
  default void onDiverged(long sequence) {}
}
