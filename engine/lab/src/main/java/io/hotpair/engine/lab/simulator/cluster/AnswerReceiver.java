package io.hotpair.engine.lab.simulator.cluster;

/** A process to which nodes send answers or outputs. */
interface AnswerReceiver {
  int endpoint();

  boolean isListening(String responseChannel);
}
