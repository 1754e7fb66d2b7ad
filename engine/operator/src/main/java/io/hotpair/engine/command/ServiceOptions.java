package io.hotpair.engine.command;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.process.loading.ServiceKind;
import java.io.File;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Collectors;
import picocli.CommandLine.Option;

/** Options that select the service. They override the settings. */
public final class ServiceOptions {
  @Option(
      names = "--service",
      paramLabel = "SERVICE",
      description =
          "orderbook, risk, clearing, kv, or your service's class name (hotpair.service).")
  private String service;

  @Option(
      names = "--jar",
      paramLabel = "FILE",
      description =
          "Jars that contain the service class, as a class path (hotpair.service.jar). If a jar"
              + " declares its service in META-INF/services, --service is optional.")
  private String classPath;

  /** Returns whether {@code --service} or {@code --jar} was given. */
  public boolean isGiven() {
    return service != null || classPath != null;
  }

  /**
   * Returns the settings with these options applied. Also loads the service, so that an invalid
   * service is reported immediately.
   */
  public Settings over(Settings settings) {
    Settings all = service == null ? settings : settings.with(Setting.SERVICE, service);
    if (classPath != null) {
      all = all.with(Setting.SERVICE_JAR, absolute(classPath));
    }
    String name = ServiceKind.nameIn(all);
    ServiceKind kind =
        classPath == null
            ? ServiceKind.of(all)
            : ServiceKind.inJarsOrGenerated(name, all.get(Setting.SERVICE_JAR));
    // Store the resolved name, so that child processes need not search for the service again.
    return all.with(Setting.SERVICE, kind.name());
  }

  /**
   * Makes each class path entry absolute, because child processes may start in another directory.
   */
  private static String absolute(String classPath) {
    return Arrays.stream(classPath.split(File.pathSeparator))
        .map(entry -> Path.of(entry).toAbsolutePath().toString())
        .collect(Collectors.joining(File.pathSeparator));
  }
}
