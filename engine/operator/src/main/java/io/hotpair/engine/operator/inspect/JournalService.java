package io.hotpair.engine.operator.inspect;

import io.hotpair.engine.kernel.state.RulesRecord;
import io.hotpair.journal.JournalException;
import io.hotpair.journal.record.RecordFlyweight;
import io.hotpair.journal.sbe.RecordKind;
import io.hotpair.journal.scan.JournalScan;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** Checks which service has written a journal. */
public final class JournalService {
  private JournalService() {}

  /**
   * Throws if the journal names another service, which may answer the same messages differently.
   */
  public static void require(Path directory, String serviceName) {
    String recorded = recordedName(directory);
    String own = new String(RulesRecord.encodeName(serviceName), StandardCharsets.UTF_8);
    if (!recorded.isEmpty() && !own.isEmpty() && !recorded.equals(own)) {
      throw new JournalException(
          directory
              + ": it was written by the service '"
              + recorded
              + "'. Give that service with --service");
    }
  }

  /** Returns the service's name from before the first operation, or an empty string. */
  private static String recordedName(Path directory) {
    try (JournalScan scan = JournalScan.open(directory)) {
      while (scan.next() && scan.record().kind() != RecordKind.OPERATION) {
        RecordFlyweight record = scan.record();
        if (record.kind() == RecordKind.RULES && RecordText.hasForm(record)) {
          return RulesRecord.serviceName(
              record.buffer(), record.payloadOffset(), record.payloadLength());
        }
      }
      return "";
    }
  }
}
