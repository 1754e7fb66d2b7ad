package io.hotpair.gateway.access;

import static io.hotpair.testing.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The test makes each read, instead of the background thread. */
class ReloaderTest {
  private static final char[] PASSWORD = {'x'};
  private static final String ALICE = Passwords.line("r", "alice", PASSWORD, 1) + "\n";
  private static final String BOB = Passwords.line("r", "bob", PASSWORD, 1) + "\n";

  private final List<String> log = new ArrayList<>();
  private Path file;
  private long nowNs;
  private boolean isHeapFull;
  private Reloader<Access> reloader;

  @BeforeEach
  void start(@TempDir Path directory) throws IOException {
    file = Files.writeString(directory.resolve("passwords"), ALICE + BOB);
    reloader = new Reloader<>(read(), this::read, () -> nowNs, log::add);
  }

  private Reloader.Reading<Access> read() {
    FileContent content = FileContent.of(file);
    return new Reloader.Reading<>(
        content,
        () -> {
          if (isHeapFull) {
            throw new OutOfMemoryError();
          }
          return new Access(new Passwords(content, false, "setting", "command"), null);
        });
  }

  private void check(String text, int times) throws IOException {
    Files.writeString(file, text);
    for (int i = 0; i < times; i++) {
      reloader.check(false);
    }
  }

  @Test
  void shouldActOnlyOnTwoEqualReadsOrOnRequest() throws IOException {
    check(ALICE, 1);
    check(ALICE + BOB, 2);
    assertNull(reloader.poll());

    nowNs = 1;
    check(BOB, 1);
    assertFalse(reloader.isCurrentAsOf(1));
    check(BOB, 1);
    assertFalse(reloader.isCurrentAsOf(1));
    assertFalse(reloader.poll().passwords().verify("r", "alice", PASSWORD));
    assertTrue(reloader.isCurrentAsOf(1));

    Files.writeString(file, "");
    reloader.check(true);
    assertFalse(reloader.poll().passwords().verify("r", "bob", PASSWORD));
  }

  @Test
  void shouldLoadAnEditAgainAfterALackOfMemory() throws IOException {
    isHeapFull = true;
    check(BOB, 2);
    assertContains(reloader.notice(), "keeps trying");

    isHeapFull = false;
    check(BOB, 1);
    assertFalse(reloader.poll().passwords().verify("r", "alice", PASSWORD));
    assertNull(reloader.notice());
  }

  @Test
  void shouldKeepTheEarlierContentWithOneNoticeForEachFault() throws IOException {
    check("", 4);
    assertContains(reloader.notice(), "SETTINGS_NOT_APPLIED", "is empty");
    check(ALICE + "bob", 4);
    assertContains(reloader.notice(), "line 2");
    Files.delete(file);
    reloader.check(true);
    assertContains(reloader.notice(), "no such file");
    assertNull(reloader.poll());
    assertEquals(3, log.size());

    check(ALICE + BOB, 2);
    assertNull(reloader.notice());
  }

  @Test
  void shouldNotRemoveAPasswordForAnInvisibleCharacter() throws IOException {
    check("\u200b" + ALICE.replace("alice", "alice\u200e") + BOB, 2);
    assertTrue(reloader.poll().passwords().verify("r", "alice", PASSWORD));
  }

  @Test
  void shouldLogEachEditThatAnOldFaultBlocks() throws IOException {
    check("faulty\n" + ALICE + BOB, 4);
    check("faulty\n" + ALICE, 4);
    assertEquals(List.of(reloader.notice(), reloader.notice()), log);
  }
}
