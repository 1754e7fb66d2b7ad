package io.hotpair.engine.operator.console;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.events.QueuedOutput;
import io.hotpair.engine.internal.text.Build;
import io.hotpair.engine.report.Json;
import io.hotpair.gateway.mold.FeedCounts;
import io.hotpair.gateway.mold.MoldFeed;
import io.prometheus.metrics.model.snapshots.Labels;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Shows a feed's readiness, status and metrics over HTTP. */
public final class FeedMonitor {
  private final MoldFeed feed;
  private final String cluster;
  private final String stream;

  private FeedMonitor(Settings settings, MoldFeed feed) {
    this.feed = feed;
    cluster = settings.get(Setting.CLUSTER);
    stream = settings.get(Setting.FEED_STREAM);
  }

  /** Starts the server, or returns null if the settings turn it off. */
  public static @Nullable ConsoleServer start(Settings settings, MoldFeed feed) {
    if (ConsoleServer.isOff(settings, Setting.FEED_STATUS_LISTEN)) {
      return null;
    }
    FeedMonitor monitor = new FeedMonitor(settings, feed);
    return ConsoleServer.startWithProbes(
        settings, Setting.FEED_STATUS_LISTEN, feed::whyNotReady, monitor::json, monitor::metrics);
  }

  private byte[] json() {
    Json json =
        new Json()
            .put("cluster", cluster)
            .put("build", Build.CURRENT.toString())
            .put("stream", stream)
            .put("session", Objects.toString(feed.session(), null))
            .put("next", feed.next())
            .put("problem", feed.whyNotReady());
    return (json + "\n").getBytes(StandardCharsets.UTF_8);
  }

  private byte[] metrics() {
    Labels process = Labels.of("cluster", cluster).add("process", "feed");
    Labels labels = Labels.of("cluster", cluster).add("stream", stream);
    FeedCounts counts = feed.counts();
    Metrics metrics = new Metrics();
    metrics.add(Build.CURRENT, process);
    metrics.add(Metric.LOG_DROPPED, process, (double) QueuedOutput.droppedStandardLines());
    metrics.add(Metric.FEED_READY, labels, feed.whyNotReady() == null ? 1 : 0);
    metrics.add(Metric.FEED_MESSAGES, labels, (double) counts.messages());
    metrics.add(Metric.FEED_PACKETS, labels, (double) counts.packets());
    metrics.add(Metric.FEED_SKIPPED, labels, (double) counts.skipped());
    metrics.add(Metric.FEED_EMPTIED, labels, (double) counts.emptied());
    counts
        .requests()
        .forEach((result, count) ->
            metrics.add(Metric.FEED_REQUESTS, labels.add("result", result), (double) count));
    return metrics.text();
  }
}
