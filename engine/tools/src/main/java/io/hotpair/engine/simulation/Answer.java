package io.hotpair.engine.simulation;

import io.hotpair.transport.sbe.AnswerStatus;

/** A decoded message from a node to a client. */
record Answer(int fromId, AnswerStatus status, long clientSequence, long sequence, byte[] bytes) {}
