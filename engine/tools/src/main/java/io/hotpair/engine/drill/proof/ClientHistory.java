package io.hotpair.engine.drill.proof;

import io.hotpair.engine.flow.OperationSource;
import java.util.function.Supplier;

/**
 * What one client did and saw; its operations can be opened again, from the first. One whose
 * process was killed could not wait for answers.
 */
public record ClientHistory(
    long sessionId, AnswerLog answers, Supplier<OperationSource> operations, boolean isKilled) {}
