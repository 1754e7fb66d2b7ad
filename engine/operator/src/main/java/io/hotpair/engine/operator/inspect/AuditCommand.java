package io.hotpair.engine.operator.inspect;

import io.hotpair.engine.internal.text.VisibleText;
import io.hotpair.engine.process.loading.ServiceKind;
import io.hotpair.engine.session.SessionName;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Prints what one trader sent and got. */
@Command(
    name = "audit",
    description = {
      "Prints one trader's operations, answers and outputs in order, by replaying the journal.",
      "The last line states whether the trail is complete."
    },
    exitCodeListHeading = "Exit codes:%n",
    exitCodeList = {
      "0:the trail is complete",
      "1:the trail is incomplete or wrong, or the command failed",
      "2:an option is invalid",
      "3:nothing is known to be missing, but the directory cannot confirm the whole trail"
    })
final class AuditCommand extends Tool.OfNode {
  @Mixin private ServiceOption service;
  @Mixin private AuditSelection selection;

  @Option(
      names = "--archive",
      paramLabel = "DIR",
      description = "Read pruned records from the node's archive (hotpair.retention.archive.dir).")
  private Path archive;

  @Option(
      names = "--format",
      paramLabel = "FORMAT",
      defaultValue = "TEXT",
      description = "${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE}).")
  private AuditRow.Format format;

  @Override
  int run(Lines lines) throws IOException {
    checkOptions();
    ServiceKind kind = service.choiceFor(directory);
    if (!selection.streams.isEmpty()) {
      List<String> names = StreamNames.of(kind.newService());
      refuseIf(!names.containsAll(selection.streams), "--stream: the service has only " + names);
    }
    AuditSource source = AuditSource.of(directory, archive);
    AuditTrail trail = new AuditTrail(kind.newCodec(), format, lines);
    try (ReplayedService instance = new ReplayedService(kind)) {
      return audit(source, instance, trail);
    } catch (Lines.ClosedException e) {
      printError(
          spec.qualifiedName()
              + ": the trail is cut short: the output is closed, or its disk is full");
      return FAILED;
    }
  }

  private void checkOptions() {
    refuseIf(
        !SessionName.isValid(selection.name),
        "--session-name: give one session name, which consists of letters, digits and ._:/-");
    refuseIf(selection.untilNs < selection.sinceNs, "--until is before --since");
    refuseIf(selection.owners.stream().anyMatch(id -> id < 0), "--owner: must be 0 or more");
    refuseIf(
        selection.hasNoOwner && !selection.owners.isEmpty(),
        "give --owner or --no-owner, not both");
  }

  private int audit(AuditSource source, ReplayedService instance, AuditTrail trail) {
    JournalService.require(directory, instance.current().name());
    try (ProgressBar bar = progressOf(directory)) {
      new Audit(source, selection, trail).run(instance, bar);
    }
    if (format != AuditRow.Format.TEXT) { // these formats go to a file, which may remain unread
      for (String warning : trail.warnings()) {
        printError(spec.qualifiedName() + ": WARNING: " + VisibleText.of(warning));
      }
    }
    return trail.verdict().exitCode;
  }
}
