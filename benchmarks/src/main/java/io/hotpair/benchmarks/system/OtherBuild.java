package io.hotpair.benchmarks.system;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.lab.harness.JavaCommand;
import io.hotpair.engine.lab.harness.ProcessFleet;
import io.hotpair.engine.lab.harness.Site;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A cluster whose nodes and watchdog come from another build of Hotpair. That build's launcher
 * starts them on this JDK, with its own JVM options and default settings, but with this build's
 * durability. The clients are that build's too.
 *
 * @param cluster the settings and the core placement
 */
public record OtherBuild(HotpairSystem cluster, Path launcher) implements BenchSystem {
  /**
   * Locates a build.
   *
   * @param path an unpacked archive, or the {@code hotpair} script in it
   * @throws IllegalArgumentException if there is no executable script
   */
  public static OtherBuild at(Path path, HotpairSystem cluster) {
    Path launcher = (Files.isDirectory(path) ? path.resolve("hotpair") : path).toAbsolutePath();
    if (!Files.isRegularFile(launcher) || !Files.isExecutable(launcher)) {
      throw new IllegalArgumentException(
          launcher
              + " is not an executable file. Name an unpacked Hotpair archive, or the hotpair"
              + " script in it");
    }
    return new OtherBuild(cluster, launcher);
  }

  @Override
  public String name() {
    return cluster.name() + " other build";
  }

  @Override
  public Map<String, String> settings() {
    Map<String, String> shown = cluster.settings();
    shown.put("jvm", "the options of its launcher");
    shown.put("launcher", launcher.toString());
    shown.put(
        "client", jars().isEmpty() ? "this build's, because the launcher has no jars" : "its own");
    return shown;
  }

  @Override
  public RunningSystem start(Scratch scratch) {
    Site site = cluster.site(scratch);
    ProcessFleet.Commands commands =
        (name, isFirst) -> command(site.command(name, isFirst), ownDefaults());
    Clients clients = jars().map(BuildLoader::clientsOf).orElseGet(HotpairClients::new);
    return new HotpairProcesses(scratch, site, commands, clients).launch();
  }

  private Optional<List<Path>> jars() {
    return Builds.find(launcher);
  }

  /** A settings file omits what is this build's default, and the other build's may differ. */
  private String ownDefaults() {
    Settings settings = cluster.pair();
    return Arrays.stream(Setting.values())
        .filter(setting -> setting == Setting.DURABILITY || settings.isGiven(setting))
        .filter(setting -> settings.get(setting).equals(setting.defaultValue()))
        .map(setting -> "-D" + setting.key() + "=" + setting.defaultValue())
        .collect(Collectors.joining(" "));
  }

  /** Converts one of this build's Java command lines into a call of the other launcher. */
  public List<String> command(List<String> own) {
    return command(own, "");
  }

  /** Like {@link #command(List)}, with further JVM options. */
  List<String> command(List<String> own, String options) {
    List<String> command =
        new ArrayList<>(
            List.of(
                "env",
                "JAVA_HOME=" + JavaCommand.JAVA_HOME,
                HotpairSystem.warmUpVariable(),
                "HOTPAIR_JAVA_OPTIONS="
                    + System.getenv().getOrDefault("HOTPAIR_JAVA_OPTIONS", "")
                    + " "
                    + options,
                launcher.toString()));
    command.addAll(own.subList(own.indexOf(JavaCommand.MAIN_CLASS) + 1, own.size()));
    return command;
  }
}
