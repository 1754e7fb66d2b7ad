package io.hotpair.gateway.access;

import java.io.IOException;
import java.nio.channels.ByteChannel;
import org.jspecify.annotations.Nullable;

/** Reads the login of one connection. */
public interface LoginReader<L extends Login> {
  /**
   * Reads what has arrived, without blocking. Returns null until the login is complete.
   *
   * @throws IOException if the connection must be closed, with the reason.
   */
  @Nullable L read(ByteChannel channel) throws IOException;
}
