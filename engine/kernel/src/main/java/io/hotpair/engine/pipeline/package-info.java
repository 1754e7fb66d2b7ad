/**
 * Submits operations to a replica from within the same process. The application writes each
 * operation into a buffer of the ingress, and the operation takes no network hop.
 *
 * <pre>{@code
 * InProcessIngress ingress = replica.ingress(answers);
 * if (ingress.tryClaim(length) == InProcessIngress.CLAIMED) {
 *   ingress.buffer().putBytes(ingress.offset(), operation, 0, length);
 *   ingress.commit();
 * }
 * }</pre>
 */
package io.hotpair.engine.pipeline;
