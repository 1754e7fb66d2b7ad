package io.hotpair.engine.operator.inspect;

import io.hotpair.engine.command.BuildVersion;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The {@code journal} command, whose subcommands read a node's journal. */
@Command(
    name = "journal",
    description =
        "Inspects, verifies and replays a journal. It only reads, so the node may be running.",
    mixinStandardHelpOptions = true,
    versionProvider = BuildVersion.class,
    synopsisSubcommandLabel = "COMMAND",
    subcommands = {
      ListCommand.class,
      DumpCommand.class,
      VerifyCommand.class,
      ReplayCommand.class,
      AuditCommand.class,
      DiffCommand.class,
      ExportCommand.class,
      StatCommand.class
    })
public final class JournalCommand implements Runnable {
  @Spec private CommandSpec spec;

  @Override
  public void run() {
    throw new ParameterException(
        spec.commandLine(),
        "give a subcommand: ls, dump, verify, replay, audit, diff, export or stat");
  }
}
