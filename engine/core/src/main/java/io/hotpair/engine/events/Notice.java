package io.hotpair.engine.events;

/**
 * A warning that stays active while a condition needs an operator's attention.
 *
 * @param key identifies the condition within its process, such as {@code disk} or {@code node.1}.
 * @param text one human-readable line that gives the code, the state, its impact, and the action to
 *     take.
 */
public record Notice(String key, String text) {
  /**
   * Returns the stable code at the start of the text, or {@link NoticeCode#OTHER} if the text has
   * no code.
   */
  public NoticeCode code() {
    return NoticeCode.of(text);
  }
}
