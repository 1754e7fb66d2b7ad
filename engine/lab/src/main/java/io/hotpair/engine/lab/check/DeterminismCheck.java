package io.hotpair.engine.lab.check;

import io.hotpair.engine.flow.FlowKind;
import io.hotpair.engine.flow.FlowSources;
import io.hotpair.engine.flow.OperationSource;
import io.hotpair.engine.flow.SentOperation;
import io.hotpair.engine.internal.check.UsedInstanceCheck;
import io.hotpair.engine.internal.snapshot.SnapshotFile;
import io.hotpair.engine.lab.harness.ChildProcess;
import io.hotpair.engine.lab.harness.JavaCommand;
import io.hotpair.engine.process.CommandException;
import io.hotpair.engine.process.loading.FrameWriter;
import io.hotpair.engine.process.loading.ServiceKind;
import io.hotpair.engine.process.standalone.CallbackCoverage;
import io.hotpair.engine.process.standalone.OperationsRun;
import io.hotpair.engine.process.standalone.SenderSessions;
import io.hotpair.engine.process.standalone.ServiceRun;
import io.hotpair.engine.process.standalone.StateWatch;
import io.hotpair.engine.service.Sender;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import org.agrona.IoUtil;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Runs a service repeatedly, changes one environmental factor in each run, and compares the runs.
 */
public final class DeterminismCheck {
  private static final int LONGEST_VALUE = 300;

  /**
   * The number of extra, identical runs that look for random behavior. A random result may repeat
   * once by chance, but rarely this many times.
   */
  private static final int MORE_RUNS = 3;

  private static final long MAX_BYTES_IN_MEMORY = 32 << 20;
  private static final String ROW = "%-40s %s%n";

  private final ServiceKind service;
  private final String classPath;
  private final PrintWriter out;
  private final Path directory;
  private final Path operations;

  /** The same operations, of which every other one lacks some of its last bytes. */
  private final Path shortOperations;

  private final Optional<SnapshotFile> start;
  private final boolean hasSnapshots;
  private final CallbackCoverage coverage = new CallbackCoverage();
  private final Set<String> warnings = new LinkedHashSet<>();
  private boolean hasQueries;
  private long count;

  /** The number of leading operations that the check of a used instance holds in memory. */
  private long countInMemory;

  private Path first;
  private Trial.Upgrade upgrade = Trial.Upgrade.NONE;
  private int tried;
  private int different;
  private int mistakes;

  /** The index of the first service call at which two identical runs differed. */
  private long firstRandomIndex = Long.MAX_VALUE;

  private int moreRuns = MORE_RUNS;

  private DeterminismCheck(
      ServiceKind service,
      String classPath,
      Optional<SnapshotFile> start,
      boolean hasSnapshots,
      PrintWriter out,
      Path directory) {
    this.start = start;
    this.service = service;
    this.classPath = classPath;
    this.hasSnapshots = hasSnapshots;
    this.out = out;
    this.directory = directory;
    operations = directory.resolve("operations");
    shortOperations = directory.resolve("shortened");
  }

  /**
   * Checks a service with all operations of a source.
   *
   * @param classPath an additional class path that may contain the service class
   * @param start a cluster's snapshot, which replaces the empty state
   * @param hasSnapshots whether the service's snapshots must also match
   * @return true if all runs agree, and the service stays within its buffers
   */
  public static boolean run(
      ServiceKind service,
      String classPath,
      OperationSource source,
      Optional<SnapshotFile> start,
      boolean hasSnapshots,
      PrintWriter out)
      throws IOException, InterruptedException {
    Path directory = Files.createTempDirectory("hotpair-check");
    try {
      DeterminismCheck check =
          new DeterminismCheck(service, classPath, start, hasSnapshots, out, directory);
      check.write(source);
      return check.run();
    } finally {
      IoUtil.delete(directory.toFile(), true);
    }
  }

  /** Writes the operations to the files that the runs read. */
  private void write(OperationSource source) throws IOException, InterruptedException {
    UnsafeBuffer buffer = new UnsafeBuffer(new byte[source.longest()]);
    SplittableRandom random = new SplittableRandom(0);
    try (FrameWriter file = new FrameWriter(Files.newOutputStream(operations));
        FrameWriter shortFile = new FrameWriter(Files.newOutputStream(shortOperations))) {
      long bytes = 0;
      int length = source.next(buffer, 0);
      for (; length != OperationSource.END; length = source.next(buffer, 0)) {
        if (Thread.interrupted()) {
          throw new InterruptedException();
        }
        hasQueries |= !source.queries().isEmpty();
        file.write(source.queries());
        file.write(source.sender(), buffer, 0, length);
        shortFile.write(
            source.sender(),
            buffer,
            0,
            count % 2 == 0 || length < 2 ? length : random.nextInt(1, length));
        count++;
        bytes += length;
        if (count <= UsedInstanceCheck.MAX_OPERATIONS && bytes <= MAX_BYTES_IN_MEMORY) {
          countInMemory = count;
        }
      }
    }
  }

  private boolean run() throws IOException, InterruptedException {
    String from = start.map(it -> ", from the snapshot of record " + it.sequence()).orElse("");
    out.printf(Locale.ROOT, "%s, %,d operations%s%n", service, count, from);
    out.flush();
    runBaseline(Trial.Upgrade.NONE);
    TrialTrace.Summary summary = TrialTrace.summary(first);
    for (Variation variation : Variation.all(OtherJava.find())) {
      compare(variation);
    }
    if (hasQueries) {
      compare(Variation.QUERIES);
    }
    tryUsedInstance();
    if (mistakes == 0) {
      tryShortOperations();
    }
    if (TrialTrace.find(first, step -> step.digest() != 0).isEmpty()) {
      out.println(
          "without a digest(), state that no answer, output or snapshot shows is not compared");
    }
    int latest = summary.latestVersion();
    int oldest = start.map(it -> it.rules().service()).orElse(1);
    if (latest > oldest) {
      tryUpgrade(latest - 1, latest);
    }
    if (latest > oldest + 1) {
      tryUpgrade(oldest, latest); // An upgrade may skip versions.
    }
    coverage.include(service.serviceClass()).text().ifPresent(out::println);
    if (different > 0) {
      out.println(different + " of " + tried + " runs differed: two nodes would diverge");
    } else {
      out.println(mistakes == 0 ? "no differences found" : "the service has a mistake");
    }
    warnings.stream().filter(text -> !text.isEmpty()).forEach(out::println);
    if (!summary.hasStateChanged()) {
      out.println(StateWatch.WARNING);
    }
    out.flush();
    return different == 0 && mistakes == 0;
  }

  /** Makes the run with which the following runs are compared. */
  private void runBaseline(Trial.Upgrade next) throws IOException, InterruptedException {
    if (first != null) {
      IoUtil.delete(first.toFile(), false);
    }
    upgrade = next;
    first = trial(Variation.FIRST, operations);
    if (mistakes == 0) {
      reportMistake("the use of buffers", first);
    }
    requireNoFailure();
  }

  private void tryUpgrade(int from, int to) throws IOException, InterruptedException {
    String name = "a switch from service version " + from + " to " + to;
    if (different > 0) {
      out.printf(ROW, name, "not tried: fix the differences first");
      return;
    }
    out.println(name);
    out.flush();
    runBaseline(new Trial.Upgrade(from, false));
    compare(Variation.ofUpgrade());
    compare(Variation.ofSnapshotAt(upgrade));
    runBaseline(new Trial.Upgrade(from, true));
    compare(Variation.ofSnapshotAt(upgrade));
  }

  private void tryUsedInstance() {
    String name = "a snapshot into a used instance";
    if (different > 0 || mistakes > 0) {
      return; // the findings above could be the cause
    }
    List<SentOperation> sent;
    try (OperationSource source =
        FlowSources.open(FlowKind.RECORDED, Optional.of(operations), 0, countInMemory)) {
      sent = SentOperation.allOf(source);
    }
    Optional<String> fault =
        UsedInstanceCheck.run(
            () -> new OperationsRun(service.newService(), service.link(), start, sent),
            hasSnapshots);
    tried++;
    out.printf(ROW, name, fault.isEmpty() ? "the same" : "DIFFERENT");
    if (fault.isPresent()) {
      different++;
      out.println("  " + fault.get());
    }
    out.flush();
  }

  private void reportMistake(String name, Path trace) throws IOException {
    Optional<Step> found = TrialTrace.find(trace, step -> !step.mistake().isEmpty());
    if (found.isPresent()) {
      mistakes++;
      out.printf(ROW, name, "MISTAKE");
      show(found.get(), operations);
    }
  }

  /** This only warns, because the service's clients may never send a short operation. */
  private void tryShortOperations() throws IOException, InterruptedException {
    Optional<Step> found =
        TrialTrace.find(
            trial(Variation.SHORT, shortOperations),
            step -> step.isFailed() || !step.mistake().isEmpty());
    out.printf(ROW, Variation.SHORT.name(), found.isEmpty() ? "handled" : "WARNING");
    if (found.isPresent()) {
      show(found.get(), shortOperations);
    }
  }

  private void show(Step step, Path file) throws IOException {
    out.println("  at " + where(step.event(), step.number(), file));
    if (step.mistake().isEmpty()) {
      out.println(
          "  the service throws " + step.failure() + "; both nodes would stop" + step.trace());
    } else {
      out.println("  the service " + step.mistake());
    }
    if (step.mistake().equals(SenderSessions.CHANGING_QUERY)) {
      out.println("  a query runs on only one node, so it must only read");
      return;
    }
    out.println(
        step.mistake().startsWith("returns")
            ? "  return the number of bytes that the answer has, or 0 for an empty answer"
            : "  read from offset() on, check length() first, and reject what is too short");
  }

  private void compare(Variation variation) throws IOException, InterruptedException {
    Optional<Difference> found = differenceTo(variation);
    if (found.isPresent() && found.get().index() < firstRandomIndex) {
      probeRandomness(found.get().index());
    }
    boolean isChance =
        found.isPresent()
            && !variation.equals(Variation.AGAIN)
            && found.get().index() >= firstRandomIndex;
    if (isChance) {
      tried++;
      out.printf(ROW, variation.name(), "the same, apart from what differs in every run");
    } else {
      report(variation, variation.name(), found);
    }
    out.flush();
  }

  /**
   * Repeats the baseline run unchanged, to check whether the service behaves randomly at or before
   * the call with the given index.
   */
  private void probeRandomness(long index) throws IOException, InterruptedException {
    for (; moreRuns > 0 && index < firstRandomIndex; moreRuns--) {
      Optional<Difference> found = differenceTo(Variation.AGAIN);
      if (index >= firstRandomIndex) {
        report(Variation.AGAIN, "the same once more", found);
      }
    }
  }

  private void report(Variation variation, String name, Optional<Difference> found)
      throws IOException {
    tried++;
    out.printf(ROW, name, found.isEmpty() ? "the same" : "DIFFERENT");
    if (found.isPresent()) {
      different++;
      show(found.get(), variation);
    }
  }

  private Optional<Difference> differenceTo(Variation variation)
      throws IOException, InterruptedException {
    Path trace = trial(variation, operations);
    if (variation.begin() == Trial.Begin.SNAPSHOT && mistakes == 0) {
      reportMistake("the use of snapshot frames", trace);
    } else if (variation.equals(Variation.QUERIES) && mistakes == 0) {
      reportMistake("the queries before an operation", trace);
    }
    Optional<Difference> found =
        new Difference.Search(first, trace, hasSnapshots, service.newCodec())
            .run(variation.begin() == Trial.Begin.SNAPSHOT);
    IoUtil.delete(trace.toFile(), false);
    if (variation.equals(Variation.AGAIN) && found.isPresent()) {
      firstRandomIndex = Math.min(firstRandomIndex, found.get().index());
    }
    return found;
  }

  private void requireNoFailure() throws IOException {
    Optional<Step> failed = TrialTrace.find(first, Step::isFailed);
    if (failed.isPresent()) {
      throw new CommandException(
              "the service fails at "
                  + where(failed.get().event(), failed.get().number(), operations)
                  + ": "
                  + failed.get().failure()
                  + "; a replica would stop there")
          .withTrace(failed.get().trace());
    }
  }

  private void show(Difference difference, Variation variation) throws IOException {
    String where = where(difference.event(), difference.number(), operations);
    out.println("  first " + difference.what() + " that differs: " + where);
    out.println("    < " + shortened(difference.first()));
    out.println("    > " + shortened(difference.second()) + difference.trace());
    out.println("  look for " + variation.advice());
    if (different > 1) {
      out.println("  (fix the first difference above first, because it can cause this one too)");
    }
    if (difference.what().equals(Difference.SNAPSHOT)) {
      out.println(
          "  (use --no-snapshots if these bytes are not state, such as padding or a map's"
              + " capacity)");
    }
  }

  private String where(String event, long number, Path file) throws IOException {
    if (event.equals(ServiceRun.OPERATION)) {
      return operation(number, file);
    }
    return number == 0 ? event : event + ", after operation " + number;
  }

  private String operation(long number, Path file) throws IOException {
    StringBuilder text = new StringBuilder("operation ").append(number).append(' ');
    try (OperationSource source =
        FlowSources.open(FlowKind.RECORDED, Optional.of(file), 0, number)) {
      UnsafeBuffer buffer = new UnsafeBuffer(new byte[source.longest()]);
      int length = 0;
      for (long i = 0; i < number; i++) {
        length = source.next(buffer, 0);
      }
      if (!source.sender().equals(Sender.ANONYMOUS)) {
        text.append("from ").append(source.sender()).append(' ');
      }
      service.newCodec().describeOperation(buffer, 0, length, text);
    }
    return shortened(text.toString());
  }

  private static String shortened(String text) {
    return text.length() <= LONGEST_VALUE ? text : text.substring(0, LONGEST_VALUE) + "...";
  }

  /** Runs the service once in a separate process, and returns the directory with its trace. */
  private Path trial(Variation variation, Path file) throws IOException, InterruptedException {
    Path trace = Files.createTempDirectory(directory, "trace");
    Path output = trace.resolve("output");
    ChildProcess process = ChildProcess.start("trial", command(variation, file, trace), output);
    try {
      process.awaitEnd(Long.MAX_VALUE);
      if (process.exitCode() != 0) {
        throw new CommandException(
            "the run with "
                + variation.name()
                + " ended with exit code "
                + process.exitCode()
                + ": "
                + reason(output));
      }
    } finally {
      process.kill();
    }
    if (TrialTrace.isComplete(trace) && !variation.equals(Variation.SHORT)) {
      TrialTrace.Summary summary = TrialTrace.summary(trace);
      summary.reached().forEach(coverage::reach);
      warnings.add(summary.warning());
    }
    return trace;
  }

  /**
   * Returns the error message in a process's output, or the first line if there is no such message.
   */
  private static String reason(Path output) throws IOException {
    List<String> lines =
        new String(Files.readAllBytes(output), StandardCharsets.UTF_8).lines().toList();
    return lines.stream()
        .filter(line -> line.startsWith("hotpair: "))
        .findFirst()
        .orElse(lines.isEmpty() ? "it printed nothing" : lines.get(0));
  }

  private List<String> command(Variation variation, Path file, Path trace) {
    boolean isShared =
        variation.equals(Variation.FIRST) || variation.begin() == Trial.Begin.SNAPSHOT;
    Path snapshot = isShared ? directory.resolve("snapshot") : directory.resolve("unused");
    List<String> jvmOptions = new ArrayList<>(Variation.FIRST.jvmOptions());
    jvmOptions.addAll(CollectionOrder.JVM_OPTIONS);
    jvmOptions.addAll(variation.jvmOptions());
    List<String> command =
        new ArrayList<>(
            JavaCommand.of(
                variation.javaHome(),
                jvmOptions,
                "trial",
                "--service=" + service.name(),
                "--jar=" + classPath,
                "--operations=" + file,
                "--count=" + count,
                "--snapshot=" + snapshot,
                "--begin=" + variation.begin(),
                "--from-version=" + upgrade.from(),
                "--switch-before-snapshot=" + upgrade.isBeforeSnapshot(),
                "--trace=" + trace));
    start.ifPresent(it -> command.add("--start=" + it.path()));
    return command;
  }
}
