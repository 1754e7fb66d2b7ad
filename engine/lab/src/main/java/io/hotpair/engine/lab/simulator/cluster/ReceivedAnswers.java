package io.hotpair.engine.lab.simulator.cluster;

/** What the clients of a cluster have learned together, which later requests must reflect. */
final class ReceivedAnswers {
  private long lastReceivedAnswer;
  private long lastReceivedCount;

  void onAnswerReceived(long sequence) {
    lastReceivedAnswer = Math.max(lastReceivedAnswer, sequence);
  }

  /** Returns the highest sequence for which any client has received an answer. */
  long lastReceivedAnswer() {
    return lastReceivedAnswer;
  }

  void onCountReceived(long count) {
    lastReceivedCount = Math.max(lastReceivedCount, count);
  }

  /** Returns the highest count of applied operations that any client has received. */
  long lastReceivedCount() {
    return lastReceivedCount;
  }

  void onHistoryLost() {
    lastReceivedAnswer = 0;
  }
}
