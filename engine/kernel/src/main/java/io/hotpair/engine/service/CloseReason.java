package io.hotpair.engine.service;

/** Why a session has ended. A later release may add constants. */
public enum CloseReason {
  /**
   * The client has closed the session. A gateway does so whenever a trader's connection ends, with
   * or without a logout.
   */
  CLIENT,

  /** The client was silent for {@code hotpair.session.timeout.ms}. */
  TIMEOUT,

  /** Another session had taken over this session's name, usually after a reconnection. */
  REPLACED,

  /** The service has called {@link ServiceContext#closeSession}. */
  SERVICE,

  /** The client had answers from a history that the cluster has lost, as in a forced promotion. */
  HISTORY_LOST
}
