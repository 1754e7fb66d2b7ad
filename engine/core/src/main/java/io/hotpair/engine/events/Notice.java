package io.hotpair.engine.events;

import org.jspecify.annotations.NullMarked;

/**
 * A condition that needs an operator's attention, for as long as it lasts.
 *
 * @param key identifies the condition within its process, such as {@code disk} or {@code node.1}.
 * @param text one line for people: the code, then the state, its impact, and the action to take.
 */
@NullMarked
public record Notice(String key, String text) {
  /**
   * Returns the stable code with which the text starts.
   *
   * @return the code, or {@link NoticeCode#OTHER} if the text has none.
   */
  public NoticeCode code() {
    return NoticeCode.of(text);
  }
}
