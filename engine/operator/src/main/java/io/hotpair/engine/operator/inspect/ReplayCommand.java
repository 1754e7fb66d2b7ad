package io.hotpair.engine.operator.inspect;

import io.hotpair.engine.internal.text.ServiceCodec;
import io.hotpair.engine.internal.text.StackTraces;
import io.hotpair.engine.kernel.state.SnapshotException;
import io.hotpair.engine.orderbook.OrderBookService;
import io.hotpair.engine.process.CommandException;
import io.hotpair.engine.process.loading.ServiceKind;
import io.hotpair.engine.replay.JournalReplay;
import io.hotpair.engine.replay.ReplayListener;
import io.hotpair.engine.replay.ReplaySpeed;
import io.hotpair.engine.replay.ReplayStart;
import io.hotpair.engine.report.Json;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.journal.JournalException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.Stack;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.IParameterConsumer;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** Replays a journal through a service, and inspects the resulting state. */
@Command(
    name = "replay",
    description = {
      "Replays a journal through a service, up to a record or a time, and prints the resulting"
          + " state.",
      "The same records give the same digest as on the live node. The last records of a running or"
          + " killed node may not be committed yet."
    })
final class ReplayCommand extends Tool.OfNode {
  private static final String NEWEST = "newest";

  @Mixin private ServiceOption service;
  @ArgGroup private End end = new End();
  @ArgGroup private QueryOption query;

  @Option(
      names = "--archive",
      paramLabel = "DIR",
      description = "Read pruned records from the node's archive (hotpair.retention.archive.dir).")
  private Path archive;

  @Option(
      names = "--book",
      paramLabel = "SYMBOL",
      description = "Print the order book of this symbol.")
  private Integer symbol;

  @Option(
      names = "--depth",
      paramLabel = "N",
      defaultValue = "10",
      description = "Number of price levels to print (default: ${DEFAULT-VALUE}).")
  private int depth;

  @Option(
      names = "--of-session",
      paramLabel = "S",
      description = "Print this session's operations and their answers.")
  private Long session;

  @Option(
      names = "--of-session-name",
      paramLabel = "NAME",
      description = "Print the operations of the sessions with this name, and their answers.")
  private String sessionName;

  @Option(
      names = "--speed",
      paramLabel = "SPEED",
      defaultValue = "full",
      converter = SpeedConverter.class,
      description = "Replay speed: full (default), recorded, or a factor such as x2 or x0.5.")
  private ReplaySpeed speed;

  @Option(
      names = "--from-snapshot",
      paramLabel = "FILE",
      arity = "0..1",
      fallbackValue = NEWEST,
      parameterConsumer = SnapshotConsumer.class,
      description =
          "Start from a snapshot instead of record 1. Without a file, use the node's newest"
              + " snapshot that is not after the requested end.")
  private String snapshot;

  @Option(
      names = "--pause",
      description =
          "Wait for Enter before the record of --to-sequence, so that you can set a breakpoint for"
              + " it (docs/develop/debug.md).")
  private boolean isPauseAsked;

  @Option(names = "--digest", description = "Print the state's digest after the last record.")
  private boolean isDigestAsked;

  @Option(
      names = "--digest-every",
      paramLabel = "N",
      defaultValue = "0",
      description = "Print the digest at each multiple of N, as the nodes compare it.")
  private long digestInterval;

  @Option(
      names = "--json",
      description = "Print one JSON object per line. The last line is the summary.")
  private boolean isJson;

  /** The replay that is running, which knows the senders of its listener's operations. */
  private JournalReplay running;

  /** The options that select where the replay stops. The default is the end of the journal. */
  static final class End {
    @Option(names = "--to-sequence", paramLabel = "N", description = "Stop after this record.")
    private Long sequence;

    @Option(
        names = "--to-time",
        paramLabel = "T",
        converter = Timestamps.class,
        description = "Stop after the last record at or before this time." + Timestamps.HELP)
    private Long momentNs;
  }

  /**
   * Parses the optional snapshot file after an option. The next argument is taken as that file
   * unless it is another option or a directory. A directory is taken to be the node's directory,
   * and the replay then starts from the newest snapshot.
   */
  static final class SnapshotConsumer implements IParameterConsumer {
    @Override
    public void consumeParameters(Stack<String> rest, ArgSpec option, CommandSpec command) {
      boolean isFile =
          !rest.isEmpty()
              && !rest.peek().startsWith("-")
              && !Files.isDirectory(Path.of(rest.peek()));
      option.setValue(isFile ? rest.pop() : NEWEST);
    }
  }

  static final class SpeedConverter implements ITypeConverter<ReplaySpeed> {
    @Override
    public ReplaySpeed convert(String value) {
      try {
        return ReplaySpeed.parse(value);
      } catch (IllegalArgumentException e) {
        throw new TypeConversionException(e.getMessage());
      }
    }
  }

  @Override
  int run(Lines lines) {
    check(service.choice());
    byte[] asked = query == null ? null : query.read();
    try (ReplayedService instance = new ReplayedService(service.choiceFor(directory))) {
      return replay(instance, asked, lines);
    }
  }

  private int replay(ReplayedService instance, byte[] asked, Lines lines) {
    JournalReplay.Context context =
        instance
            .newContext()
            .directory(directory)
            .archive(archive)
            .toSequence(toSequence())
            .untilNs(untilNs())
            .snapshot(snapshot())
            .speed(speed)
            .listener(listener(lines));
    long startNs = System.nanoTime();
    try (JournalReplay replay = JournalReplay.open(context)) {
      running = replay;
      play(replay, lines);
      double seconds = (System.nanoTime() - startNs) / 1e9;
      requireEnd(replay);
      Optional<QueryOption.Response> response =
          Optional.ofNullable(asked).map(bytes -> QueryOption.ask(replay, bytes));
      if (isJson) {
        Json summary = summaryJson(replay, instance.current(), seconds);
        response.ifPresent(found -> found.addTo(summary));
        lines.print(summary);
      } else {
        summaryText(replay, instance.current(), seconds, lines);
        response.ifPresent(found -> found.print(lines));
      }
    }
    return FINE;
  }

  private void check(ServiceKind kind) {
    refuseIf(
        symbol != null && kind != ServiceKind.ORDERBOOK,
        "--book needs --service orderbook, not " + kind.name());
    refuseIf(isPauseAsked && end.sequence == null, "--pause needs --to-sequence");
    refuseIf(depth < 1, "--depth " + depth + ": must be 1 or more");
    refuseIf(
        end.sequence != null && end.sequence < 1,
        "--to-sequence " + end.sequence + ": must be 1 or more");
  }

  private long toSequence() {
    return end.sequence == null ? Long.MAX_VALUE : end.sequence;
  }

  private long untilNs() {
    return end.momentNs == null ? Long.MAX_VALUE : end.momentNs;
  }

  /** Returns the snapshot to start from, or null to start from record 1. */
  private ReplayStart snapshot() {
    if (snapshot == null) {
      // A query needs only the final state. The session and digest options need every record.
      boolean isFinalStateEnough = query != null && !isHistoryAsked() && digestInterval == 0;
      return isFinalStateEnough ? newestSnapshot().orElse(null) : null;
    }
    if (!snapshot.equals(NEWEST)) {
      return ReplayStart.of(Path.of(snapshot));
    }
    return newestSnapshot()
        .orElseThrow(() ->
            new SnapshotException(
                directory
                    + " has no intact snapshot before the requested end that its journal"
                    + " continues. Give one with --from-snapshot FILE"));
  }

  private Optional<ReplayStart> newestSnapshot() {
    // A snapshot of the last record would leave nothing to step through.
    return ReplayStart.newest(directory, archive, toSequence() - (isPauseAsked ? 1 : 0), untilNs());
  }

  private boolean isHistoryAsked() {
    return session != null || sessionName != null;
  }

  private ReplayListener listener(Lines lines) {
    if (!isHistoryAsked()) {
      return ReplayListener.NONE;
    }
    ServiceCodec codec = service.choice().newCodec();
    return new SessionHistory(
        session, sessionName, id -> Sender.in(running, id), codec, lines, isJson);
  }

  private void play(JournalReplay replay, Lines lines) {
    try (ProgressBar bar = progressOf(directory)) {
      while (step(replay)) {
        if (digestInterval > 0 && replay.sequence() % digestInterval == 0) {
          digest(replay, lines);
        }
        bar.onRead(replay.bytesRead(), replay.sequence());
      }
    } catch (JournalException e) {
      throw new JournalException(
          "replayed to sequence " + replay.sequence() + ", then: " + e.getMessage(), e);
    } catch (RuntimeException e) {
      long failedAt = replay.sequence() + 1;
      throw e instanceof SnapshotException || StackTraces.ofUser(e).isEmpty()
          ? e
          : new CommandException("the service throws at record " + failedAt + ": " + e, e);
    }
  }

  private boolean step(JournalReplay replay) {
    if (isPauseAsked && replay.sequence() + 1 == end.sequence) {
      System.err.println("Paused before record " + end.sequence + ". Press Enter to apply it.");
      try {
        System.in.read();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    return replay.step();
  }

  private void digest(JournalReplay replay, Lines lines) {
    String digest = hex(replay);
    if (isJson) {
      lines.print(new Json().put("sequence", replay.sequence()).put("digest", digest));
    } else {
      lines.print("digest " + digest + " at " + replay.sequence());
    }
  }

  private static String hex(JournalReplay replay) {
    return String.format(Locale.ROOT, "%016x", replay.state().digest());
  }

  private void requireEnd(JournalReplay replay) {
    if (end.sequence != null && replay.sequence() < end.sequence) {
      throw new JournalException(
          directory + " ends with record " + replay.sequence() + ", before " + end.sequence);
    }
    if (end.momentNs != null && replay.timestampNs() < end.momentNs && !replay.hasLaterRecord()) {
      throw new JournalException(
          directory
              + (replay.sequence() == 0 ? " has no records" : " ends with " + position(replay))
              + ", so it does not show the state at "
              + Timestamps.text(end.momentNs)
              + ". Leave out --to-time to replay the whole journal");
    }
  }

  private static String position(JournalReplay replay) {
    return "record " + replay.sequence() + " at " + Timestamps.text(replay.timestampNs());
  }

  private void summaryText(
      JournalReplay replay, ReplicatedService instance, double seconds, Lines lines) {
    lines.format(
        "%sreplayed %,d operations to sequence %d (epoch %d%s) in %.3f s: %,.0f a second",
        from(replay),
        replay.operations(),
        replay.sequence(),
        replay.epoch(),
        replay.sequence() == 0 ? "" : ", " + Timestamps.text(replay.timestampNs()),
        seconds,
        replay.operations() / seconds);
    if (isDigestAsked) {
      digest(replay, lines);
    }
    if (symbol != null) {
      book(instance).appendText(lines);
    }
  }

  private static String from(JournalReplay replay) {
    return replay.snapshotSequence() == 0
        ? ""
        : "from the snapshot of record " + replay.snapshotSequence() + ", ";
  }

  private Json summaryJson(JournalReplay replay, ReplicatedService instance, double seconds) {
    Json json =
        new Json()
            .put("operations", replay.operations())
            .put("sequence", replay.sequence())
            .put("epoch", replay.epoch())
            .put("timestampNs", replay.timestampNs())
            .put("seconds", seconds)
            .put("operationsPerSecond", replay.operations() / seconds)
            .put("digest", hex(replay));
    if (replay.snapshotSequence() > 0) {
      json.put("snapshotSequence", replay.snapshotSequence());
    }
    if (symbol != null) {
      json.put("book", book(instance).json());
    }
    return json;
  }

  private BookText book(ReplicatedService instance) {
    return new BookText(((OrderBookService) instance).view(), symbol, depth);
  }
}
