package io.hotpair.engine.kernel.state;

import org.agrona.LangUtil;
import org.jspecify.annotations.Nullable;

/**
 * Remembers that a call from the service into Hotpair has failed because of this node, for example
 * its disk or its memory. The service may catch the exception. But the call has succeeded on the
 * other nodes, so nothing that the service does afterwards may count (S2).
 */
public final class HostFailure {
  private @Nullable Throwable first;

  public void record(Throwable failure) {
    if (first == null) {
      first = failure;
    }
  }

  boolean hasOccurred() {
    return first != null;
  }

  /** Throws the first failure again, if there was one. */
  public void rethrow() {
    if (first != null) {
      LangUtil.rethrowUnchecked(first);
    }
  }
}
