package io.hotpair.engine.client;

import java.util.List;

/**
 * The state of a session name at the time an {@link AsyncClient} opened that name. For an anonymous
 * session, both numbers are 0 and the list is empty.
 *
 * @param generation a number that increases each time the name is opened.
 * @param lastClientSequence the client sequence of the last operation that was applied for an
 *     earlier process with this name. Later operations of those processes will never be applied.
 * @param cachedResponses the latest responses to the applied operations, oldest first. The nodes
 *     keep at most {@code hotpair.session.window} responses.
 */
public record SessionInfo(
    long generation, long lastClientSequence, List<Response> cachedResponses) {
  static final SessionInfo ANONYMOUS = new SessionInfo(0, 0, List.of());

  /** Copies the list. */
  public SessionInfo {
    cachedResponses = List.copyOf(cachedResponses);
  }
}
