package io.hotpair.samples;

import io.hotpair.engine.backup.Restore;
import io.hotpair.engine.backup.RestoreContext;
import io.hotpair.engine.backup.StateImport;
import io.hotpair.engine.config.Settings;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The Java examples of docs/develop/migrate.md. */
public final class ImportSample {
  private ImportSample() {}

  public static void importBalances(Settings cluster, Path csv, Path backup) {
    StateImport.run(cluster, backup, BalanceService::new, service -> load(service, csv));
  }

  private static void load(BalanceService service, Path csv) throws IOException {
    try (BufferedReader lines = Files.newBufferedReader(csv)) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        String[] row = line.split(",", -1); // account, balance, expiry or nothing
        long account = Long.parseLong(row[0]);
        service.add(account, Long.parseLong(row[1]));
        if (!row[2].isEmpty()) {
          service.expireAt(account, Long.parseLong(row[2])); // schedules a timer
        }
      }
    }
  }

  public static void create(Path backup, Settings nodeA, Settings nodeB, Settings watchdog) {
    Restore.run(new RestoreContext().from(backup).node(nodeA).node(nodeB).watchdog(watchdog));
  }
}
