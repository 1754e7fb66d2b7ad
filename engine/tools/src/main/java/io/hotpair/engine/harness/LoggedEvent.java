package io.hotpair.engine.harness;

import java.util.Map;

/**
 * A line of a process's event log, with all its fields. Its time is monotonic, and of the same
 * clock for all processes of this host.
 */
public record LoggedEvent(long atNs, String source, String name, Map<String, Object> fields) {

  public boolean is(String otherName) {
    return name.equals(otherName);
  }

  /** Whether a node wrote it. */
  public boolean isFrom(int nodeId) {
    return source.equals(Site.nameOf(nodeId));
  }

  /** A field that is a number; -1 if there is none. */
  public long number(String field) {
    return fields.get(field) instanceof Long value ? value : -1;
  }

  /** A field as text; "null" if there is none. */
  public String text(String field) {
    return String.valueOf(fields.get(field));
  }

  /** Incarnation of a member in a granted view; 0 if the node is none. */
  public long memberIncarnation(int nodeId) {
    return fields.get("members") instanceof Map<?, ?> members
            && members.get(Integer.toString(nodeId)) instanceof Long incarnation
        ? incarnation
        : 0;
  }

  /** How many members a granted view has. */
  public int memberCount() {
    return fields.get("members") instanceof Map<?, ?> members ? members.size() : 0;
  }
}
