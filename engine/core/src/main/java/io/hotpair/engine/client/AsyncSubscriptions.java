package io.hotpair.engine.client;

import io.hotpair.engine.config.Settings;
import io.hotpair.engine.kernel.client.TimelineFilter;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.agrona.ErrorHandler;
import org.jspecify.annotations.Nullable;

/** The subscriptions of one {@link AsyncClient}, which end with it. Thread-safe. */
final class AsyncSubscriptions {
  private final List<AsyncSubscription> running = new CopyOnWriteArrayList<>();

  /** A client that subscribes again must not take an owner back from its successor. */
  private final OwnerClaim claim = OwnerClaim.now();

  private final Settings settings;
  private final TimelineFilter.Newest timelines;
  private final @Nullable ClientDriver driver;
  private final ErrorHandler errors;
  private ClientStatus.@Nullable State finalState;
  private String finalProblem = "";

  AsyncSubscriptions(AsyncClientContext context, @Nullable ClientDriver driver) {
    settings = context.settings;
    timelines = context.timelines;
    errors = ClientDriver.guarded(context.errorHandler);
    this.driver = driver;
  }

  synchronized AsyncSubscription add(FollowerContext wanted) {
    if (finalState != null) {
      throw new NotAppliedException(AsyncSession.stopReason(finalState), finalProblem);
    }
    FollowerContext context =
        wanted
            .conclude()
            .copyOfSubscription()
            .settings(settings)
            .driver(driver)
            .errorHandler(errors);
    context.timelines = timelines;
    AsyncSubscription subscription =
        new AsyncSubscription(context.claim == null ? context.claim(claim) : context);
    subscription.start();
    running.removeIf(AsyncSubscription::hasEnded);
    running.add(subscription);
    return subscription;
  }

  /** Ends all subscriptions, without waiting for their listeners. */
  synchronized void onClientStopped(ClientStatus.State state, String problem) {
    finalState = state;
    finalProblem = problem;
    for (AsyncSubscription subscription : running) {
      if (state == ClientStatus.State.CLOSED) {
        subscription.cancel();
      } else {
        subscription.stop(problem);
      }
    }
  }

  void close() {
    running.forEach(AsyncSubscription::close);
  }
}
