package io.hotpair.engine.internal.liveness;

import io.hotpair.fuzz.Target;
import io.hotpair.transport.keys.KeyRing;
import io.hotpair.transport.keys.WireKey;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;

/** Fuzz target for the first message on a liveness connection. */
public final class LivenessTargets {
  private static final long CLUSTER_ID = 7;
  private static final WireKey KEY = new WireKey("", new byte[WireKey.LENGTH]);
  private static final ByteBuffer NONCE = ByteBuffer.allocate(Hello.NONCE_LENGTH);

  private LivenessTargets() {}

  public static List<Target> all() {
    ByteBuffer seed = ByteBuffer.allocate(Hello.SIGNED_LENGTH);
    Hello.write(seed, CLUSTER_ID, 1, 2);
    Hello.sign(seed, NONCE, KEY.id(), KEY.newMac());
    return List.of(new Target("hello", input -> read(input, seed.array()), List.of(seed.array())));
  }

  private static boolean read(byte[] input, byte[] signed) {
    ByteBuffer hello = ByteBuffer.wrap(Arrays.copyOf(input, Hello.SIGNED_LENGTH));
    boolean isAccepted =
        Hello.isSound(hello, CLUSTER_ID) && Hello.isSigned(hello, NONCE, new KeyRing(List.of(KEY)));
    if (isAccepted && !Arrays.equals(hello.array(), signed)) {
      throw new AssertionError("a changed hello passed the signature check");
    }
    return isAccepted;
  }
}
