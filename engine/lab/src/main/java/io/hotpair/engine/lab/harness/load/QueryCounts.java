package io.hotpair.engine.lab.harness.load;

import io.hotpair.engine.flow.FlowKind;
import io.hotpair.engine.process.loading.ServiceKind;
import io.hotpair.engine.process.standalone.CallbackCoverage;
import java.util.Locale;
import java.util.Optional;

/** Counts the responses to a load's queries. Read it after the load. */
public final class QueryCounts {
  private long answered;
  private long refused;

  void add(boolean isRefused) {
    refused += isRefused ? 1 : 0;
    answered += isRefused ? 0 : 1;
  }

  public boolean isEmpty() {
    return answered + refused == 0;
  }

  /** Returns a line for a summary, unless there was no query. */
  public Optional<String> text() {
    return isEmpty()
        ? Optional.empty()
        : Optional.of(
            String.format(Locale.ROOT, "queries answered %,d  refused %,d", answered, refused)
                + (answered == 0 ? "  WARNING: NO QUERY WAS ANSWERED" : ""));
  }

  /** Like {@link #text}, for a tool that cannot see the service's other callbacks. */
  public Optional<String> textFor(ServiceKind service) {
    boolean isMissed =
        isEmpty()
            && service.flow() == FlowKind.RECORDED
            && new CallbackCoverage()
                .include(service.serviceClass())
                .unreached()
                .contains(CallbackCoverage.ON_QUERY);
    return isMissed
        ? Optional.of("callbacks never reached: onQuery (a client cannot see the others)")
        : text();
  }
}
