package io.hotpair.engine.lab.check;

import io.hotpair.engine.internal.snapshot.ServiceInstances;
import io.hotpair.engine.internal.text.StackTraces;
import io.hotpair.engine.process.loading.ServiceKind;
import io.hotpair.engine.process.standalone.CallbackCoverage;
import io.hotpair.engine.process.standalone.Effects;
import io.hotpair.engine.process.standalone.ServiceRun;
import io.hotpair.engine.process.standalone.StateWatch;
import io.hotpair.engine.service.ReplicatedService;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Records the result of each call to a service. Not thread-safe. */
final class TrialTrace implements ServiceRun.Caller, AutoCloseable {
  static final String BEGINNING = "the beginning";
  static final String HALF_WAY = "half way";
  static final String AT_THE_END = "at the end";

  private static final String STEPS = "steps";
  private static final String SUMMARY = "summary";
  private static final byte[] NOTHING = {};
  private static final int LONGEST_FAILURE = 1000;

  /** {@link DataOutputStream#writeUTF} takes this many characters of any kind. */
  private static final int LONGEST_TRACE = 0xFFFF / 3;

  private final Path directory;
  private final DataOutputStream out;
  private final Effects effects = new Effects();
  private final CallbackCoverage coverage = new CallbackCoverage();
  private ReplicatedService service;
  private ServiceRun run;
  private StateWatch watch;
  private byte[] fingerprint;
  private String mistake = "";
  private long number;

  /** Thrown when the service has failed. A replica would stop at this point. */
  static final class Stopped extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  /**
   * Starts a trace. {@code number} is the number of operations that another run has already
   * applied.
   */
  TrialTrace(Path directory, long number) throws IOException {
    this.directory = directory;
    this.number = number;
    out = new DataOutputStream(new BufferedOutputStream(Files.newOutputStream(steps(directory))));
  }

  static Path steps(Path directory) {
    return directory.resolve(STEPS);
  }

  /** Returns the first step of a trace that fulfils a condition. */
  static Optional<Step> find(Path directory, Predicate<Step> condition) throws IOException {
    try (DataInputStream steps = StateFrames.open(steps(directory))) {
      Step step = Step.read(steps);
      while (step != null && !condition.test(step)) {
        step = Step.read(steps);
      }
      return Optional.ofNullable(step);
    }
  }

  /** Returns the snapshot file for {@link #HALF_WAY} or {@link #AT_THE_END}. */
  static Path snapshot(Path directory, String moment) {
    return directory.resolve(moment);
  }

  /** Creates a service instance, and a {@link #run} whose calls are recorded in this trace. */
  void start(ServiceKind kind) {
    service = kind.newService();
    watch = new StateWatch(service);
    run = new ServiceRun(coverage.watch(service), kind.link(), effects, this);
    run.onMistake(next -> mistake = mistake.isEmpty() ? next : mistake);
  }

  /** What a complete run has found out about the service. */
  record Summary(
      int latestVersion, boolean hasStateChanged, String warning, List<String> reached) {}

  void writeSummary() throws IOException {
    try (DataOutputStream file =
        new DataOutputStream(Files.newOutputStream(directory.resolve(SUMMARY)))) {
      file.writeInt(latestVersion());
      file.writeBoolean(watch.hasChanged());
      file.writeUTF(shortened(run.warning(), LONGEST_TRACE));
      file.writeUTF(String.join(" ", coverage.reached()));
    }
  }

  static boolean isComplete(Path directory) {
    return Files.exists(directory.resolve(SUMMARY));
  }

  private static String shortened(String text, int length) {
    return text.substring(0, Math.min(text.length(), length));
  }

  static Summary summary(Path directory) throws IOException {
    try (DataInputStream file = StateFrames.open(directory.resolve(SUMMARY))) {
      return new Summary(
          file.readInt(),
          file.readBoolean(),
          file.readUTF(),
          List.of(file.readUTF().split(" ", -1)));
    }
  }

  int latestVersion() {
    return service.rulesVersion();
  }

  ServiceRun run() {
    return run;
  }

  @Override
  public void call(String event, Runnable call) {
    number += event.equals(ServiceRun.OPERATION) ? 1 : 0;
    effects.clear();
    fingerprint = null;
    mistake = "";
    Step step;
    try {
      if (watch == null) {
        call.run();
      } else {
        watch.run(event.equals(ServiceRun.OPERATION), call);
      }
      byte[] answer = fingerprint == null ? effects.answer() : fingerprint;
      step = new Step(event, number, "", "", mistake, answer, effects.outputs(), service.digest());
    } catch (RuntimeException | AssertionError | LinkageError | StackOverflowError e) {
      String trace = shortened(StackTraces.indented(StackTraces.ofUser(e)), LONGEST_TRACE);
      step =
          new Step(
              event,
              number,
              shortened(e.toString(), LONGEST_FAILURE),
              trace,
              mistake,
              NOTHING,
              NOTHING,
              0);
    }
    try {
      step.write(out);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    if (step.isFailed()) {
      throw new Stopped();
    }
  }

  /**
   * Takes a snapshot of the service and records its fingerprint. The service's state does not
   * change.
   */
  void snapshot(String moment) {
    call(
        moment,
        () -> {
          try (StateFrames frames = new StateFrames(snapshot(directory, moment))) {
            service.writeSnapshot(frames);
            fingerprint = frames.fingerprint();
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        });
  }

  @Override
  public void close() throws IOException {
    Step.writeEnd(out);
    out.close();
    if (service != null) {
      ServiceInstances.discard(service);
    }
  }
}
