package io.hotpair.engine.internal.client;

import io.hotpair.engine.events.NoticeCode;

/** The notices for a cluster that has stopped responding. */
public final class SilenceNotices {
  private static final String ACTION =
      " Run 'hotpair status' on the cluster's hosts, and check this client's settings and network.";

  public static final String NO_PRIMARY =
      NoticeCode.NO_PRIMARY.message(
          "No primary has responded for more than 5 seconds. Operations wait, and the client keeps"
              + " trying."
              + ACTION);

  public static final String NO_NODE =
      NoticeCode.NO_NODE.message(
          "No node has responded for more than 5 seconds. No outputs arrive, and the subscriber"
              + " keeps trying."
              + ACTION);

  static final String ABANDONED =
      NoticeCode.NO_PRIMARY.message(
          "Only nodes with another history than that of the latest known forced promotion respond, and this client ignores them. Check the path to the promoted site. If the cluster has changed to that history on purpose, restart this client or gateway.");

  private SilenceNotices() {}

  static String answersBlocked(String responseChannel) {
    return NoticeCode.ANSWERS_BLOCKED.message(
        "A node receives this client's datagrams, but nothing arrives at "
            + responseChannel.substring(responseChannel.indexOf('=') + 1)
            + ". NAT or a firewall is probably in the way. "
            + NoticeCode.ANSWERS_BLOCKED.action().replace("`", ""));
  }
}
