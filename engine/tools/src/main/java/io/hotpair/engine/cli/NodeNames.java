package io.hotpair.engine.cli;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What people call nodes: by their ids, and in a system of several components by their hosts, which
 * are listed by node id.
 */
record NodeNames(List<String> hosts) {
  private static final Pattern NODE = Pattern.compile("node (\\d{1,2})\\b");

  String of(int nodeId) {
    return nodeId < hosts.size() ? nodeId + " (" + hosts.get(nodeId) + ")" : "" + nodeId;
  }

  /** A text in which nodes have ids only. */
  String in(String text) {
    return NODE.matcher(text)
        .replaceAll(
            node -> Matcher.quoteReplacement("node " + of(Integer.parseInt(node.group(1)))));
  }
}
