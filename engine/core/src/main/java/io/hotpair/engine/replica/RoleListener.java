package io.hotpair.engine.replica;

import io.hotpair.engine.protocol.View;
import io.hotpair.engine.protocol.replica.ReplicaRole;
import org.jspecify.annotations.NullMarked;

/**
 * Told of its replica's place among the others, for the program that embeds it: to open a gateway
 * on the primary, say, or to alert somebody.
 *
 * <p>One thread of the replica's own calls all methods, in the order of what happened and soon
 * after it; {@link Replica#role()} may be further by then. A listener may take its time: neither
 * sequencing nor applying waits for it, only {@link Replica#close()} does. If a method throws,
 * Hotpair raises a notice and keeps serving; the call is not repeated.
 */
public interface RoleListener {
  /**
   * The replica's role has changed. When the replica fails or is closed, the last call passes
   * {@link ReplicaRole#RECOVERING} and {@link View#NONE}.
   *
   * @param role that it has now.
   * @param view that gave it the role: who else is a member, and who is primary.
   */
  default void onRoleChange(ReplicaRole role, View view) {}

  /**
   * The replica has installed a view, whether or not its role has changed. For example, a primary
   * learns here that its standby was dropped or has rejoined. Called after {@link #onRoleChange}.
   *
   * @param role the replica's role in the view.
   * @param view the new view. With fewer than two members, there is no standby.
   */
  @NullMarked
  default void onViewChange(ReplicaRole role, View view) {}

  /**
   * The replica was hot or primary and is not in the view any more: the watchdog took it for dead,
   * or the others could not reach it. It catches up and comes back by itself. Called before the
   * change of role.
   *
   * @param view that goes on without it.
   */
  default void onDropped(View view) {}

  /**
   * The replica catches up; called twice a second while it gets on.
   *
   * @param applied last record that it has applied.
   * @param of last record that the primary was heard to have.
   */
  default void onCatchingUp(long applied, long of) {}

  /**
   * The replica's state differs from the primary's. It has fallen silent and is to be closed; the
   * failure handler is told as well.
   *
   * @param sequence of the record at which the two were compared.
   */
  default void onDiverged(long sequence) {}
}
