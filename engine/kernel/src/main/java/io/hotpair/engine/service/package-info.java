/**
 * The interfaces between a replica and the service that it runs. A minimal service implements three
 * methods:
 *
 * <pre>{@code
 * final class Counter implements ReplicatedService {
 *   private final UnsafeBuffer frame = new UnsafeBuffer(new byte[Long.BYTES]);
 *
 *   public int onOperation(Operation operation, MutableDirectBuffer answer) {
 *     frame.putLong(0, frame.getLong(0) + operation.buffer().getLong(operation.offset()));
 *     answer.putBytes(0, frame, 0, Long.BYTES);
 *     return Long.BYTES;
 *   }
 *
 *   public void writeSnapshot(SnapshotOutput output) {
 *     output.frame(frame, 0, Long.BYTES);
 *   }
 *
 *   public void readSnapshot(SnapshotInput input) {
 *     input.poll((buffer, offset, length) -> frame.putBytes(0, buffer, offset, length));
 *   }
 * }
 * }</pre>
 *
 * <p>This package is independent of sequencing, replication and journaling. It must never depend on
 * another Hotpair package.
 */
package io.hotpair.engine.service;
