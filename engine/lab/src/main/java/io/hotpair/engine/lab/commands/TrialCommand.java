package io.hotpair.engine.lab.commands;

import io.hotpair.engine.lab.check.Trial;
import io.hotpair.engine.process.loading.ServiceKind;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Executes one run of {@code hotpair check} in a child process. */
@Command(name = "trial", hidden = true)
public final class TrialCommand implements Callable<Integer> {
  @Option(names = "--service", required = true)
  private String service;

  @Option(names = "--jar", required = true)
  private String classPath;

  @Option(names = "--operations", required = true)
  private Path operations;

  @Option(names = "--count", required = true)
  private long count;

  @Option(names = "--snapshot", required = true)
  private Path snapshot;

  @Option(names = "--begin", required = true)
  private Trial.Begin begin;

  @Option(names = "--trace", required = true)
  private Path trace;

  @Option(names = "--start")
  private Optional<Path> start;

  @Option(names = "--from-version")
  private int fromVersion;

  @Option(names = "--switch-before-snapshot", arity = "1")
  private boolean isSwitchBeforeSnapshot;

  @Override
  public Integer call() throws Exception {
    ServiceKind kind = ServiceKind.of(service, classPath);
    new Trial(
            kind,
            operations,
            count,
            start,
            snapshot,
            new Trial.Upgrade(fromVersion, isSwitchBeforeSnapshot))
        .run(begin, trace);
    return 0;
  }
}
