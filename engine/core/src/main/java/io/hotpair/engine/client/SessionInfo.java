package io.hotpair.engine.client;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * What an {@link AsyncClient} found when it took over its session name. An anonymous session has
 * zeros and an empty list.
 *
 * @param generation rises each time the name is opened.
 * @param lastClientSequence earlier processes' operations up to this number were applied. Their
 *     later operations never will be.
 * @param cachedResponses the latest responses to those operations, oldest first. The nodes keep at
 *     most {@code hotpair.session.window} of them.
 */
@NullMarked
public record SessionInfo(
    long generation, long lastClientSequence, List<Response> cachedResponses) {
  static final SessionInfo ANONYMOUS = new SessionInfo(0, 0, List.of());

  /** Copies the list. */
  public SessionInfo {
    cachedResponses = List.copyOf(cachedResponses);
  }
}
