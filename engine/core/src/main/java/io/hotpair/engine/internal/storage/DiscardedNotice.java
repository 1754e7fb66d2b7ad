package io.hotpair.engine.internal.storage;

import io.hotpair.engine.events.NoticeCode;
import io.hotpair.engine.events.Notices;
import io.hotpair.engine.internal.snapshot.Disk;
import io.hotpair.journal.directory.SetAside;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Keeps {@link NoticeCode#HISTORY_DISCARDED} raised, also after a restart, until an operator has
 * moved the latest discarded history away. A file holds that history's name and the notice's text.
 */
record DiscardedNotice(Disk disk, Path directory, Notices notices) {
  private static final String FILE_NAME = "DISCARDED";
  private static final String KEY = "historyGivenUp";

  /** Call this after {@link AbandonedHistory#PENDING_NAME} is written. */
  void add(Path copy, String text) throws IOException {
    notices.raise(NoticeCode.HISTORY_DISCARDED, KEY, text);
    disk.replace(directory.resolve(FILE_NAME), copy.getFileName() + " " + text);
  }

  void check() throws IOException {
    Path file = directory.resolve(FILE_NAME);
    if (!disk.exists(file)) {
      return;
    }
    String[] nameAndText = disk.readText(file).split(" ", 2);
    // The next launch makes the copy, so a pending one does not exist yet.
    if (nameAndText.length == 2
        && (disk.exists(directory.resolve(AbandonedHistory.PENDING_NAME))
            || disk.exists(directory.resolve(SetAside.DIRECTORY_NAME).resolve(nameAndText[0])))) {
      notices.raise(NoticeCode.HISTORY_DISCARDED, KEY, nameAndText[1]);
    } else {
      notices.clear(KEY);
      disk.delete(file);
    }
  }
}
