package io.hotpair.engine.lab.drill.proof;

/**
 * The interval between two consecutive answers to a client.
 *
 * @param nodeId the node that sent the second answer, or -1 if no gap was found
 */
public record AnswerGap(long fromNs, long toNs, int nodeId) {
  static final AnswerGap NONE = new AnswerGap(0, 0, -1);

  public boolean isKnown() {
    return nodeId >= 0;
  }

  public long lengthNs() {
    return toNs - fromNs;
  }

  public double lengthMs() {
    return lengthNs() / 1e6;
  }
}
