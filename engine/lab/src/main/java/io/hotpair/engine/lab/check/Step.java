package io.hotpair.engine.lab.check;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;

/**
 * The result of one call to the service.
 *
 * @param event the reason for the call, such as {@link
 *     io.hotpair.engine.process.standalone.ServiceRun#OPERATION}
 * @param number the number of this operation, or of the previous operation if the call has another
 *     reason
 * @param failure the exception as text, or an empty string if the service did not throw
 * @param trace the exception's indented stack trace, or an empty string
 * @param mistake the first misuse of a buffer that a replica would survive, or an empty string
 * @param answer the answer to an operation, or the fingerprint of a snapshot
 * @param outputs the outputs, in the format of {@link io.hotpair.engine.process.standalone.Effects}
 */
record Step(
    String event,
    long number,
    String failure,
    String trace,
    String mistake,
    byte[] answer,
    byte[] outputs,
    long digest) {
  void write(DataOutputStream out) throws IOException {
    out.writeUTF(event);
    out.writeLong(number);
    out.writeUTF(failure);
    out.writeUTF(trace);
    out.writeUTF(mistake);
    out.writeInt(answer.length);
    out.write(answer);
    out.writeInt(outputs.length);
    out.write(outputs);
    out.writeLong(digest);
  }

  /** Writes the marker that ends a trace. */
  static void writeEnd(DataOutputStream out) throws IOException {
    out.writeUTF("");
  }

  /** Returns the next step, or null at the end of the trace. */
  static Step read(DataInputStream in) throws IOException {
    String event = in.readUTF();
    return event.isEmpty()
        ? null
        : new Step(
            event,
            in.readLong(),
            in.readUTF(),
            in.readUTF(),
            in.readUTF(),
            bytes(in),
            bytes(in),
            in.readLong());
  }

  private static byte[] bytes(DataInputStream in) throws IOException {
    return in.readNBytes(in.readInt());
  }

  boolean isFailed() {
    return !failure.isEmpty();
  }
}
