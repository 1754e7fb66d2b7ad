package io.hotpair.engine.lab.simulator.service;

import io.hotpair.engine.internal.text.ServiceCodec;
import io.hotpair.engine.process.standalone.Effects;
import java.util.Arrays;

/**
 * What an instance of the user's service has made of an operation.
 *
 * @param number the operation's position among the user's, from 1 on
 * @param outputs in the format of {@link Effects}
 * @param digest the service's own digest
 * @param hash covers all answers, outputs and digests so far, also those of timers and sessions
 * @param isRestored whether the instance has read a snapshot
 */
@SuppressWarnings("ArrayRecordComponent") // only the hash is compared
public record GuestResult(
    String node,
    long number,
    byte[] answer,
    byte[] outputs,
    long digest,
    long hash,
    boolean isRestored) {
  private static final int LONGEST_VALUE = 300;

  /** Describes the first thing that differs from another instance's result. */
  String differenceTo(GuestResult other, String operation, ServiceCodec codec) {
    String what;
    String[] values;
    if (!Arrays.equals(answer, other.answer)) {
      what = "answer";
      values =
          new String[] {Effects.describe(answer, codec), Effects.describe(other.answer, codec)};
    } else if (!Arrays.equals(outputs, other.outputs)) {
      what = "output";
      values = Effects.firstDifferentOutput(outputs, other.outputs, codec);
    } else if (digest != other.digest) {
      what = "digest";
      values = new String[] {Long.toHexString(digest), Long.toHexString(other.digest)};
    } else {
      what = "output of a timer or a session, before the operation,";
      values =
          new String[] {"hash " + Long.toHexString(hash), "hash " + Long.toHexString(other.hash)};
    }
    return ("\n  first " + what + " that differs: " + shortened(operation))
        + ("\n    < " + line(values[0]))
        + ("\n    > " + other.line(values[1]));
  }

  private String line(String value) {
    return shortened(value) + "  (" + node + (isRestored ? ", restored from a snapshot)" : ")");
  }

  static String shortened(String text) {
    return text.length() <= LONGEST_VALUE ? text : text.substring(0, LONGEST_VALUE) + "...";
  }
}
