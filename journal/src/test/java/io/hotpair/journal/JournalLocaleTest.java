package io.hotpair.journal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.journal.directory.JournalReader;
import io.hotpair.journal.segment.SegmentStore;
import io.hotpair.journal.writer.ChronicleJournal;
import io.hotpair.testing.TestFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests journals whose files were named under a locale with non-ASCII digits. */
class JournalLocaleTest {
  private static final String ARABIC_DIGITS = "\u0660\u0661\u0662\u0663\u0664\u0665\u0666";

  private final JournalFixture fixture = new JournalFixture();
  private final Locale before = Locale.getDefault();

  @TempDir Path directory;

  @AfterEach
  void restore() {
    Locale.setDefault(before);
  }

  @Test
  void shouldNameSegmentsAlikeUnderEveryLocale() {
    Locale.setDefault(Locale.forLanguageTag("ar-EG-u-nu-arab"));
    assertEquals("\u0661", String.format(Locale.getDefault(), "%d", 1));
    try (ChronicleJournal journal = JournalFixture.open(directory)) {
      fixture.append(journal, 1, 10, 20);
    }
    assertEquals(List.of("00000001-e0-s1"), names());
  }

  @Test
  void shouldOpenAndPruneSegmentsWithOtherDigits() throws IOException {
    ChronicleJournal.Context context = JournalFixture.context(directory).segmentMaxRecords(50);
    try (ChronicleJournal journal = ChronicleJournal.open(context)) {
      fixture.append(journal, 1, 10, 120);
    }
    for (String name : names()) {
      Path segments = directory.resolve(SegmentStore.DIRECTORY_NAME);
      Files.move(segments.resolve(name), segments.resolve(inArabic(name)));
    }
    assertEquals(120, JournalReader.open(directory).lastSequence());
    try (ChronicleJournal journal = ChronicleJournal.open(context)) {
      fixture.append(journal, 1, 10, 60);
      assertEquals(Collections.nCopies(180, 1L), JournalFixture.readEpochs(journal));
      journal.prune(100);
      assertEquals(101, journal.firstSequence());
    }
    try (ChronicleJournal journal = ChronicleJournal.open(context)) {
      assertEquals(180, journal.lastSequence());
    }
  }

  private List<String> names() {
    return TestFiles.list(directory.resolve(SegmentStore.DIRECTORY_NAME))
        .map(entry -> entry.getFileName().toString())
        .sorted()
        .toList();
  }

  private static String inArabic(String name) {
    StringBuilder other = new StringBuilder();
    name.chars()
        .forEach(
            c -> other.append(Character.isDigit(c) ? ARABIC_DIGITS.charAt(c - '0') : (char) c));
    return other.toString();
  }
}
