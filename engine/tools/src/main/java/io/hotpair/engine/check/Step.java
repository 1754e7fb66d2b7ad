package io.hotpair.engine.check;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;

/**
 * What a call of the service led to. The event is {@link
 * io.hotpair.engine.process.ServiceRun#OPERATION} or what else it was called for, the number that
 * of the operation or of the last one before. The failure is empty if it threw nothing, and the
 * answer of a snapshot is its fingerprint. Of each thing that it said unasked there are to whom (a
 * stream below 0), length and bytes.
 */
record Step(String event, long number, String failure, byte[] answer, byte[] said, long digest) {
  void write(DataOutputStream out) throws IOException {
    out.writeUTF(event);
    out.writeLong(number);
    out.writeUTF(failure);
    out.writeInt(answer.length);
    out.write(answer);
    out.writeInt(said.length);
    out.write(said);
    out.writeLong(digest);
  }

  /** The end of a trace. */
  static void writeEnd(DataOutputStream out) throws IOException {
    out.writeUTF("");
  }

  /** The next one; null at the end. */
  static Step read(DataInputStream in) throws IOException {
    String event = in.readUTF();
    return event.isEmpty()
        ? null
        : new Step(event, in.readLong(), in.readUTF(), bytes(in), bytes(in), in.readLong());
  }

  private static byte[] bytes(DataInputStream in) throws IOException {
    return in.readNBytes(in.readInt());
  }

  boolean isFailed() {
    return !failure.isEmpty();
  }
}
