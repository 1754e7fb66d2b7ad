package io.hotpair.benchmarks.system;

import io.hotpair.engine.client.ClientContext;
import io.hotpair.engine.client.FollowerContext;
import io.hotpair.engine.client.StreamFollower;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.lab.harness.load.HotpairTarget;
import io.hotpair.engine.lab.harness.load.LoadTarget;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.agrona.CloseHelper;

/** Connects clients to a Hotpair cluster. The polling thread also runs their media drivers. */
public final class HotpairClients implements Clients {
  @Override
  public LoadTarget connect(
      Map<String, String> given, LoadTarget.AnswerSink sink, Recipients recipients) {
    Settings settings = settingsOf(given);
    return recipients == null ? connect(settings, sink) : connect(settings, sink, recipients);
  }

  @Override
  public LoadTarget connectPolled(
      Map<String, String> given, int count, LoadTarget.AnswerSink sink) {
    return new PolledSessions(onOneThread(settingsOf(given)), count, sink);
  }

  private static Settings settingsOf(Map<String, String> given) {
    Settings settings = Settings.defaults();
    for (Map.Entry<String, String> entry : given.entrySet()) {
      settings = settings.withWritten(entry.getKey(), entry.getValue());
    }
    return settings;
  }

  /** Returns settings in the form that {@link Clients} takes. */
  static Map<String, String> given(Settings settings) {
    return Stream.of(Setting.values())
        .filter(settings::isGiven)
        .collect(Collectors.toMap(Setting::key, settings::get));
  }

  /** Connects a client. With {@link PublishingService}, the client also receives its outputs. */
  static LoadTarget connect(Settings settings, LoadTarget.AnswerSink sink) {
    ClientContext context = new ClientContext().settings(onOneThread(settings));
    if (settings.get(Setting.SERVICE).equals(PublishingService.class.getName())) {
      context.owner(PublishingService.OWNER, output -> {});
    }
    return new HotpairTarget(context, sink);
  }

  /** Connects the client and the subscriber of the headline workload. */
  private static LoadTarget connect(
      Settings settings, LoadTarget.AnswerSink sink, Recipients recipients) {
    ClientContext owner =
        new ClientContext()
            .settings(onOneThread(settings))
            .owner(
                Recipients.OWNER,
                output -> recipients.toOwner(output.buffer(), output.offset(), output.length()));
    FollowerContext stream =
        new FollowerContext()
            .settings(onOneThread(settings))
            .streamName(Recipients.STREAM)
            .listener(output ->
                recipients.toSubscriber(output.buffer(), output.offset(), output.length()));
    LoadTarget client = new HotpairTarget(owner, sink);
    StreamFollower subscriber = null;
    try {
      subscriber = StreamFollower.follow(stream);
      LoadTarget both = new SubscribedTarget(client, subscriber, subscriber::poll);
      RunningSystem.await(
          "the subscriber's connection",
          RunningSystem.START_TIMEOUT_S,
          subscriber::isConnected,
          both::poll);
      return both;
    } catch (RuntimeException e) {
      CloseHelper.quietCloseAll(subscriber, client);
      throw e;
    }
  }

  private static Settings onOneThread(Settings settings) {
    return settings.with(Setting.THREADS, "shared");
  }
}
