package io.hotpair.engine.command;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Formats node names for display. A node is shown by its id. In a system with several components,
 * the host name is shown too.
 *
 * @param hosts the host names, indexed by node id
 */
public record NodeNames(List<String> hosts) {
  private static final Pattern NODE = Pattern.compile("node (\\d{1,2})\\b");

  public String of(int nodeId) {
    return nodeId < hosts.size() ? nodeId + " (" + hosts.get(nodeId) + ")" : "" + nodeId;
  }

  /** Adds the host name after each node id in a text. */
  public String in(String text) {
    return NODE.matcher(text)
        .replaceAll(
            node -> Matcher.quoteReplacement("node " + of(Integer.parseInt(node.group(1)))));
  }
}
