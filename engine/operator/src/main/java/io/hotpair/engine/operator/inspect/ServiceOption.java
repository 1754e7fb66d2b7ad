package io.hotpair.engine.operator.inspect;

import io.hotpair.engine.config.SettingsException;
import io.hotpair.engine.orderbook.OrderBookService;
import io.hotpair.engine.orderbook.sbe.MessageHeaderDecoder;
import io.hotpair.engine.process.loading.ServiceKind;
import io.hotpair.journal.JournalException;
import io.hotpair.journal.record.RecordFlyweight;
import io.hotpair.journal.sbe.OutputDecoder;
import io.hotpair.journal.sbe.RecordKind;
import io.hotpair.journal.scan.JournalScan;
import java.nio.file.Path;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The {@code --service} and {@code --jar} options, for tools that decode operations. */
final class ServiceOption {
  @Spec(Spec.Target.MIXEE)
  private CommandSpec command;

  @Option(
      names = "--service",
      paramLabel = "SERVICE",
      description =
          "The journal's service: orderbook, risk, clearing, kv, or your service's class name."
              + " Without it, payloads of services other than the order book are shown in hex.")
  private String name;

  @Option(
      names = "--jar",
      paramLabel = "FILE",
      description = "Jars that contain the service class, as a class path.",
      defaultValue = "")
  private String classPath;

  private ServiceKind choice;

  ServiceKind choice() {
    if (choice == null) {
      try {
        choice = ServiceKind.inJars(name, classPath);
      } catch (SettingsException e) {
        throw new ParameterException(command.commandLine(), e.getMessage(), e);
      }
    }
    return choice;
  }

  /**
   * Returns the service with which to decode a journal. If no service was specified, returns the
   * order book only if the journal's first operation or output is an order book message. Assuming
   * the order book for any other journal would show its records as malformed orders, and would give
   * its streams the wrong names.
   */
  ServiceKind choiceIn(Path directory) {
    boolean isNamed = name != null || !classPath.isEmpty();
    return isNamed || firstOfOthers(directory) == 0 ? choice() : ServiceKind.UNKNOWN;
  }

  /**
   * Like {@link #choiceIn}, but throws if the service is unknown, because a replay must run the
   * service.
   */
  ServiceKind choiceFor(Path directory) {
    if (choiceIn(directory) == ServiceKind.UNKNOWN) {
      throw new JournalException(
          directory
              + ": its first operation, record "
              + firstOfOthers(directory)
              + ", is not an order book operation. Give the journal's service with --service");
    }
    if (name == null && classPath.isEmpty()) {
      JournalService.require(directory, OrderBookService.class.getName());
    }
    return choice();
  }

  /**
   * Checks whether the first operation or output in a directory is an order book message. Returns 0
   * if so, and otherwise that record's sequence number.
   */
  private static long firstOfOthers(Path directory) {
    try (JournalScan scan = JournalScan.open(directory)) {
      while (scan.next()) {
        RecordKind kind = scan.record().kind();
        if (kind == RecordKind.OPERATION || kind == RecordKind.OUTPUT) {
          int fixed = kind == RecordKind.OUTPUT ? OutputDecoder.BLOCK_LENGTH : 0;
          return isOfOrderBook(scan.record(), fixed) ? 0 : scan.sequence();
        }
      }
      return 0;
    }
  }

  private static boolean isOfOrderBook(RecordFlyweight record, int from) {
    MessageHeaderDecoder header = new MessageHeaderDecoder();
    return record.payloadLength() >= from + MessageHeaderDecoder.ENCODED_LENGTH
        && header.wrap(record.buffer(), record.payloadOffset() + from).schemaId()
            == MessageHeaderDecoder.SCHEMA_ID;
  }
}
