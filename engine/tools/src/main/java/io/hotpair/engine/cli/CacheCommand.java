package io.hotpair.engine.cli;

import io.hotpair.engine.command.Subcommand;
import io.hotpair.engine.lab.harness.ClassArchive;
import io.hotpair.engine.process.CommandException;
import java.io.IOException;
import java.nio.file.Path;
import picocli.CommandLine.Command;

/** Creates the class data archive that the {@code hotpair} script passes to the JVM. */
@Command(
    name = "cache",
    description = {
      "Creates a class data archive, which halves the startup time of all commands.",
      "Run it as the owner of the installation, and again after each update of Hotpair or Java."
          + " The commands drill, matrix, soak and bench run it if the archive is missing."
    })
final class CacheCommand extends Subcommand {
  @Override
  public Integer call() throws IOException, InterruptedException {
    Path file =
        ClassArchive.ofEnvironment()
            .orElseThrow(() ->
                new CommandException(
                    "run this command through the hotpair script, or set "
                        + ClassArchive.VARIABLE
                        + " to the file to create"));
    ClassArchive.create(file, TrainingRun.class);
    printLine("created " + file);
    return 0;
  }
}
