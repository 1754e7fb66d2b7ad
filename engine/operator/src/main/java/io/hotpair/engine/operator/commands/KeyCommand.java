package io.hotpair.engine.operator.commands;

import io.hotpair.engine.command.OptionChecks;
import io.hotpair.engine.command.Subcommand;
import io.hotpair.engine.internal.host.KeyFile;
import io.hotpair.engine.process.CommandException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Creates and rotates the keys with which a cluster's processes authenticate each other. */
@Command(
    name = "key",
    description = {
      "Creates or rotates a cluster's key file. Set hotpair.key.file to that file on all processes."
          + " If the file exists, the command lists its keys.",
      "Running processes reread the file every second. To rotate the key without downtime, run"
          + " --add, --next and --drop in this order, and copy the file to all hosts after each"
          + " step."
    })
public final class KeyCommand extends Subcommand {
  @Parameters(
      paramLabel = "FILE",
      defaultValue = "hotpair.key",
      description = "The key file (default: ${DEFAULT-VALUE}).")
  private Path file;

  @Option(
      names = "--client",
      paramLabel = "NAME",
      description =
          "Create a key for one client. Also add its line to the nodes' hotpair.client.keys,"
              + " followed by the owners that the client may claim.")
  private String client;

  @ArgGroup private Change change;

  /** The options for the steps of a key rotation. */
  private static final class Change {
    @Option(
        names = "--add",
        description = "Add a second key. It is accepted, but not yet used for signing.")
    private boolean isAdded;

    @Option(
        names = "--next",
        description = "Sign with the other key. Both keys are still accepted.")
    private boolean isNext;

    @Option(names = "--drop", description = "Remove the key that is not used for signing.")
    private boolean isDropped;
  }

  @Override
  public Integer call() {
    OptionChecks.require(
        spec,
        client == null || KeyFile.isClientName(client),
        "--client " + client,
        "1 to 32 letters, digits, dots or hyphens");
    try {
      if (change == null && Files.notExists(file)) {
        write(List.of((client == null ? "" : client + " ") + KeyFile.newKey()));
      } else if (change != null) {
        write(changed(KeyFile.digits(file)));
      }
      printLine(file + ": " + KeyFile.describe(KeyFile.read(file)));
      return 0;
    } catch (IllegalArgumentException e) {
      throw new CommandException(e.getMessage(), e);
    }
  }

  private void write(List<String> keys) {
    try {
      KeyFile.write(file, keys);
    } catch (NoSuchFileException e) {
      throw new CommandException(
          file + " cannot be written: its directory, or the target of its link, is missing", e);
    } catch (IOException e) {
      throw new CommandException(
          file
              + " cannot be written ("
              + e
              + "). Run this as root, or as the file's owner with write access to its directory."
              + " For a read-only mount, such as a Kubernetes secret, change a copy and update the"
              + " secret",
          e);
    }
  }

  private List<String> changed(List<String> keys) {
    if (change.isAdded != (keys.size() == 1)) {
      throw new CommandException(
          change.isAdded
              ? file + " already has two keys. Remove one with --drop first"
              : file + " has only one key. Add another with --add first");
    }
    List<String> next = new ArrayList<>(keys);
    if (change.isAdded) {
      String added = KeyFile.newKey();
      int named = keys.get(0).length() - added.length();
      next.add(keys.get(0).substring(0, named) + added);
    } else if (change.isNext) {
      Collections.reverse(next);
    } else {
      next.remove(1);
    }
    return next;
  }
}
