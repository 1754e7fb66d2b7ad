package io.hotpair.engine.drill.proof;

/**
 * A time in which the client got no answer: from one answer to the next, which came from a node;
 * that is -1 if there is no gap.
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
