package io.hotpair.engine.internal.protocol.watchdog;

import io.hotpair.engine.internal.protocol.identity.Claim;
import io.hotpair.engine.internal.protocol.identity.Home;
import io.hotpair.engine.internal.protocol.identity.SpeakerIds;
import io.hotpair.engine.internal.protocol.identity.Terms;
import io.hotpair.engine.internal.protocol.identity.WireVersions;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** The wording of the reasons for which a process cannot register. */
final class RejectionTexts {
  static final String STALE_REQUEST = "A later process has locked this directory.";

  private RejectionTexts() {}

  static String unlisted(int nodeId, Set<Integer> listed) {
    return BlockerTexts.format(
        "The watchdog's settings list only nodes %s. Add node %d to its hotpair.nodes, and restart"
            + " the watchdog.",
        listed, nodeId);
  }

  static String unknownToMember(int nodeId, int memberId) {
    return BlockerTexts.format(
        "The settings of node %d do not list node %d. Add it to hotpair.nodes, and restart node %d.",
        memberId, nodeId, memberId);
  }

  static String replaced(int nodeId, Home successor) {
    return BlockerTexts.format(
        "Node %d is now running as %s.", nodeId, BlockerTexts.label(successor));
  }

  static String otherCluster(Claim claim, long clusterId) {
    return BlockerTexts.format(
        "The directory of %s belongs to cluster %016x, but the watchdog's register belongs to"
            + " cluster %016x. Correct hotpair.dir of the node or of the watchdog.",
        claim.home().label(), claim.clusterId(), clusterId);
  }

  static String newerRegister(Claim claim) {
    return BlockerTexts.format(
        "The directory of %s follows a newer register than this watchdog's. Stop this watchdog.",
        claim.home().label());
  }

  static String duplicate(Claim claim, Home other) {
    return BlockerTexts.format(
        "%s %d is already running as %s, and this is %s. Stop one of them, or give it another"
            + " hotpair.node.id.",
        claim.isObserver() ? "Observer" : "Node",
        claim.nodeId(),
        BlockerTexts.label(other),
        claim.home().label());
  }

  static String wrongDirectory(Claim claim, Home served) {
    String alternative =
        served.volumeId() == claim.home().volumeId()
            ? "If the directory has moved here, run 'hotpair accept' on the watchdog's host."
            : "If that directory is lost for good, see 'hotpair status' on the watchdog's host.";
    return BlockerTexts.format(
        "Node %d last served as %s, which may have committed operations that no other node has,"
            + " but this is %s. Start the node in its original directory, with its volume mounted."
            + " %s",
        claim.nodeId(), served.label(), claim.home().label(), alternative);
  }

  static String otherConfiguration(Claim claim, Terms inForce, boolean canChange) {
    return BlockerTexts.format(
        "Node %d has %s, but the cluster has %s. Use the cluster's value%s",
        claim.nodeId(),
        differences(claim.terms(), inForce),
        differences(inForce, claim.terms()),
        canChange
            ? ". To change it, stop all nodes, and start all of them with the new value."
            : ", because the journals may contain operations of that length.");
  }

  private static String differences(Terms terms, Terms others) {
    List<String> settings = new ArrayList<>();
    if (terms.operationMaxLength() != others.operationMaxLength()) {
      settings.add("hotpair.operation.max.length=" + terms.operationMaxLength());
    }
    if (terms.sessionWindow() != others.sessionWindow()) {
      settings.add("hotpair.session.window=" + terms.sessionWindow());
    }
    if (terms.digestInterval() != others.digestInterval()) {
      settings.add("hotpair.digest.interval=" + terms.digestInterval());
    }
    return String.join(", ", settings);
  }

  static String noCommonWire(Claim claim, int otherId, WireVersions other, int clusterVersion) {
    return BlockerTexts.format(
        "The build of %s (%s) supports wire protocol %s, but %s supports %s, so they cannot"
            + " communicate. Upgrade the older one to a build that supports version %d.",
        SpeakerIds.name(claim.nodeId()),
        claim.home().label(),
        BlockerTexts.versions(claim.wire()),
        SpeakerIds.name(otherId),
        BlockerTexts.versions(other),
        clusterVersion);
  }

  static String observerWithNodeId(Claim claim) {
    return BlockerTexts.format(
        "Id %d belongs to a node in the register, but hotpair.observers of %s lists it. Give"
            + " observers ids that no node has.",
        claim.nodeId(), claim.home().label());
  }

  static String observerBeforeNodes(Claim claim) {
    return "Observer " + claim.nodeId() + " has no cluster to follow yet. Start the nodes.";
  }
}
