package io.hotpair.engine.lab.drill;

import io.hotpair.engine.client.FollowerContext;
import io.hotpair.engine.client.Output;
import io.hotpair.engine.client.OutputListener;
import io.hotpair.engine.client.StreamFollower;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.process.Polling;

/** A subscriber that resumes from a stored position, and records its first output or error. */
final class ResumingSubscriber implements OutputListener {
  private static final long TIMEOUT_S = 60;

  private String outcome;

  private ResumingSubscriber() {}

  /**
   * Subscribes to a stream at the given position, and returns a description of what happened. If an
   * output arrives, the description is the text from {@link #continuesWith}. Otherwise, it states
   * why no output arrived.
   */
  static String outcome(Settings settings, String stream, RestoreReference.Position position)
      throws InterruptedException {
    ResumingSubscriber subscriber = new ResumingSubscriber();
    FollowerContext context =
        new FollowerContext()
            .settings(settings)
            .streamName(stream)
            .after(position.number(), position.epoch())
            .listener(subscriber);
    try (StreamFollower follower = StreamFollower.follow(context)) {
      boolean hasOutcome =
          Polling.until(() -> subscriber.outcome != null, TIMEOUT_S, 1, () -> follower.poll(1));
      return hasOutcome ? subscriber.outcome : "receives nothing within " + TIMEOUT_S + " s";
    }
  }

  static String continuesWith(long number) {
    return "continues with output " + number + ".";
  }

  @Override
  public void onOutput(Output output) {
    if (outcome == null) {
      outcome = continuesWith(output.number());
    }
  }

  @Override
  public void onStopped(String reason) {
    if (outcome == null) {
      outcome = "is stopped: " + reason;
    }
  }
}
