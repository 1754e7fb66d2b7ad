package io.hotpair.engine.lab.drill.proof;

import io.hotpair.engine.flow.OperationSource;
import java.util.function.Supplier;

/**
 * The operations that one client sent and the answers that it received.
 *
 * @param operations a supplier of a new source that yields the client's operations from the
 *     beginning
 * @param isKilled whether the client's process was killed, and so could not wait for its answers
 */
public record ClientHistory(
    long sessionId, AnswerLog answers, Supplier<OperationSource> operations, boolean isKilled) {}
