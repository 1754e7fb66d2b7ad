package io.hotpair.engine.operator.commands;

import io.hotpair.engine.client.FollowerContext;
import io.hotpair.engine.client.Output;
import io.hotpair.engine.client.OutputListener;
import io.hotpair.engine.client.OwnerClaim;
import io.hotpair.engine.client.StreamFollower;
import io.hotpair.engine.command.OptionChecks;
import io.hotpair.engine.command.SettingsOptions;
import io.hotpair.engine.command.Subcommand;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.internal.host.IdleMode;
import io.hotpair.engine.internal.text.ServiceCodec;
import io.hotpair.engine.operator.inspect.Timestamps;
import io.hotpair.engine.orderbook.OrderBookCodec;
import io.hotpair.engine.process.CommandException;
import io.hotpair.engine.process.loading.HexCodec;
import io.hotpair.engine.process.loading.ServiceKind;
import io.hotpair.engine.process.server.EndSignals;
import io.hotpair.engine.report.Json;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.IdleStrategy;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** Subscribes to the outputs of a running cluster, and prints them. */
@Command(
    name = "follow",
    description = {
      "Prints a service's outputs as they are committed. Subscribes to one stream or one owner, and"
          + " prints one output per line. The order book has the streams trades, book and"
          + " executions.",
      "The exit code is 0 after a signal, and 1 if the subscription cannot continue."
    })
public final class FollowCommand extends Subcommand implements OutputListener {
  private static final long HEARD_TIMEOUT_S = 20;
  private static final Duration END_GRACE = Duration.ofSeconds(5);
  private static final String WHAT_TO_CHECK =
      "no node responded. Check that the watchdog and the nodes are running, and that they use the"
          + " same cluster, channel, group, ports and interface as this command";

  @Mixin private SettingsOptions options;

  @Parameters(paramLabel = "STREAM", arity = "0..1", description = "Name of a public stream.")
  private String stream = "";

  @Option(
      names = "--owner",
      paramLabel = "N",
      description =
          "Subscribe to this owner's outputs instead. An owner has only one receiver, so this fails while a client uses that owner.")
  private Long owner;

  @Option(
      names = "--from",
      paramLabel = "NUMBER",
      description = "Number of the first output to print. Default: only new outputs.")
  private Long from;

  @Option(
      names = "--position-file",
      paramLabel = "FILE",
      description = "Store the position in this file, and resume from it on the next run.")
  private Path positionFile;

  @Option(names = "--count", paramLabel = "N", description = "Exit after this many outputs.")
  private long count = Long.MAX_VALUE;

  @Option(names = "--json", description = "Print one JSON object per line.")
  private boolean isJson;

  @Option(
      names = "--hex",
      description = "Print payloads in hex. Use it if the service's messages cannot be described.")
  private boolean isHex;

  private final StringBuilder lines = new StringBuilder();
  private ServiceKind service;
  private ServiceCodec codec;
  private boolean hasWarned;
  private long printed;
  private String stopped;
  private volatile boolean isEnding;

  @Override
  public Integer call() {
    if (stream.isEmpty() == (owner == null)) {
      throw new ParameterException(spec.commandLine(), "give either a STREAM or --owner");
    }
    OptionChecks.require(spec, owner == null || owner >= 0, "--owner " + owner, "0 or more");
    OptionChecks.require(spec, from == null || from >= 1, "--from " + from, "1 or more");
    OptionChecks.require(spec, count >= 1, "--count " + count, "1 or more");
    OptionChecks.requireWritable("--position-file", positionFile);
    Settings settings = options.settings();
    service = isHex ? ServiceKind.UNKNOWN : ServiceKind.of(settings);
    codec = service.newCodec();
    FollowerContext context =
        new FollowerContext()
            .settings(settings)
            .streamName(stream)
            .positionFile(positionFile)
            .listener(this);
    if (owner != null) {
      context.owner(owner).claim(OwnerClaim.unlessInUse());
    }
    if (from == null) {
      context.fromNow();
    } else {
      context.after(from - 1, 0);
    }
    EndSignals.handle(END_GRACE, () -> isEnding = true);
    try (StreamFollower follower = open(context)) {
      follow(follower, IdleMode.ofClient(settings).newStrategy());
    }
    return 0;
  }

  private static StreamFollower open(FollowerContext context) {
    try {
      return StreamFollower.follow(context);
    } catch (IllegalArgumentException | UncheckedIOException e) {
      throw new CommandException(e.getMessage(), e);
    }
  }

  private void follow(StreamFollower follower, IdleStrategy idle) {
    long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(HEARD_TIMEOUT_S);
    String told = null;
    while (!isEnding && printed < count) {
      idle.idle(follower.poll((int) Math.min(Integer.MAX_VALUE, count - printed)));
      flush();
      if (stopped != null) {
        throw new CommandException(stopped);
      }
      String why = follower.standstill();
      if (why != null && !why.equals(told)) {
        told = why;
        printError("hotpair: no outputs yet: " + why);
      }
      if (!follower.isConnected() && System.nanoTime() - deadlineNs > 0) {
        throw new CommandException(
            "no node sent outputs within "
                + HEARD_TIMEOUT_S
                + " s: "
                + (why == null ? WHAT_TO_CHECK : why));
      }
    }
  }

  /**
   * Formats an output as one line, either as JSON or in the style of {@code hotpair journal dump}.
   */
  @Override
  public void onOutput(Output output) {
    String time = Timestamps.text(output.timestampNs());
    if (isJson) {
      Json json =
          new Json()
              .put("number", output.number())
              .put("epoch", output.epoch())
              .put("sequence", output.sequence())
              .put("timestampNs", output.timestampNs())
              .put("time", time)
              .put("possibleRepeat", output.possibleRepeat());
      describe(output, json.member("output"));
      lines.append(json);
    } else {
      lines.append(output.number() + " e" + output.epoch() + " " + time + " ");
      describe(output, lines);
    }
    lines.append('\n');
    printed++;
    if (positionFile != null) {
      flush(); // The stored position must not pass a line that is still waiting for the reader.
    }
  }

  /**
   * Appends an output as text, or in hex if the codec cannot decode it. The cluster does not
   * publish which service it runs, so the settings may name the wrong service.
   */
  private void describe(Output output, StringBuilder text) {
    int start = text.length();
    codec.describeOutput(output.buffer(), output.offset(), output.length(), text);
    if (text.indexOf(OrderBookCodec.MALFORMED, start) != start) {
      return;
    }
    text.setLength(start);
    new HexCodec().describeOutput(output.buffer(), output.offset(), output.length(), text);
    if (!hasWarned) {
      hasWarned = true;
      printError(
          "hotpair: output "
              + output.number()
              + " is not an output of the service '"
              + service.name()
              + "', so such outputs are shown in hex. Set hotpair.service to the service that"
              + " the nodes run, or pass --hex");
    }
  }

  @Override
  public void onStopped(String reason) {
    stopped = reason;
  }

  /** Prints the buffered lines. Ends the command if standard output has been closed. */
  private void flush() {
    if (!lines.isEmpty()) {
      out().append(lines);
      lines.setLength(0);
      if (out().checkError()) {
        isEnding = true;
      }
    }
  }
}
