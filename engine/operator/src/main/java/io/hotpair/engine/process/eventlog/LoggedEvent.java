package io.hotpair.engine.process.eventlog;

import java.util.Map;

/**
 * One line of a process's event log, with all its fields. The time is from the monotonic clock,
 * which all processes on a host share.
 */
public record LoggedEvent(long atNs, String source, String name, Map<String, Object> fields) {

  public boolean is(String otherName) {
    return name.equals(otherName);
  }

  /** Returns whether the given node logged this event. */
  public boolean isFrom(int nodeId) {
    return source.equals("node-" + nodeId);
  }

  /** Returns a numeric field, or -1 if there is no such field. */
  public long number(String field) {
    return fields.get(field) instanceof Long value ? value : -1;
  }

  /** Returns a field as text, or the string "null" if there is no such field. */
  public String text(String field) {
    return String.valueOf(fields.get(field));
  }

  /**
   * Returns a node's incarnation in a {@code granted} event's view, or 0 if the node is not a
   * member.
   */
  public long memberIncarnation(int nodeId) {
    return fields.get("members") instanceof Map<?, ?> members
            && members.get(Integer.toString(nodeId)) instanceof Long incarnation
        ? incarnation
        : 0;
  }

  /** Returns the number of members in a {@code granted} event's view. */
  public int memberCount() {
    return fields.get("members") instanceof Map<?, ?> members ? members.size() : 0;
  }
}
