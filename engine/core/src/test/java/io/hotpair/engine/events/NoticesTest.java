package io.hotpair.engine.events;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NoticesTest {
  private final Notices notices = new Notices();
  private final List<String> told = new ArrayList<>();

  @BeforeEach
  void listen() {
    notices.listen((notice, isOver) -> told.add((isOver ? "over: " : "") + notice.text()));
  }

  private List<String> tell(long afterNs) {
    told.clear();
    notices.tell(System.nanoTime() + afterNs);
    return List.copyOf(told);
  }

  @Test
  void shouldPublishARepeatedlyRaisedNoticeOnce() {
    notices.raise("disk", "the disk is full");
    notices.raise("disk", "the disk is full");
    assertEquals(List.of("the disk is full"), tell(0));
    notices.raise("disk", "the disk is full");
    assertEquals(List.of(), tell(0));
    assertEquals(List.of(new Notice("disk", "the disk is full")), notices.current());
  }

  @Test
  void shouldPublishARepeatedIncidentOnceAndClearItLater() {
    assertTrue(notices.report("callback", "first"));
    assertFalse(notices.report("callback", "second"));
    assertEquals(List.of("first"), tell(0));
    assertEquals(List.of("over: first"), tell(TimeUnit.MINUTES.toNanos(2)));
    assertEquals(List.of(), notices.current());
  }

  @Test
  void shouldReachTheOtherListenersWhenOneThrows() {
    List<String> keys = new ArrayList<>();
    notices.listen((notice, isOver) -> {
      throw new AssertionError(notice.text());
    });
    notices.listen((notice, isOver) -> keys.add(notice.key()));
    notices.raise("disk", "the disk is full");
    for (int i = 0; i < 3; i++) {
      tell(0);
    }
    assertEquals(List.of("disk", "callback.noticeListener"), keys);
  }

  @Test
  void shouldPublishANoticeAgainWhenItRecurs() {
    notices.raise("disk", "the disk is full");
    tell(0);
    notices.clear("disk");
    assertEquals(List.of("over: the disk is full"), tell(0));
    assertEquals(List.of(), notices.current());
    notices.raise("disk", "the disk is full");
    assertEquals(List.of("the disk is full"), tell(0));
  }

  @Test
  void shouldPublishAChangedText() {
    notices.raise("decision", "nodes 0 and 1 are missing");
    tell(0);
    notices.raise("decision", "node 1 is missing");
    assertEquals(List.of("node 1 is missing"), tell(0));
    assertEquals(List.of(new Notice("decision", "node 1 is missing")), notices.current());
  }

  @Test
  void shouldNotPublishATransientCondition() {
    notices.raise("node.1", "node 1 is missing", Notices.SETTLING_NS);
    assertEquals(List.of(), tell(0));
    assertEquals(List.of(), notices.current());
    notices.clear("node.1");
    assertEquals(List.of(), tell(2 * Notices.SETTLING_NS));
    notices.raise("node.1", "node 1 is missing", Notices.SETTLING_NS);
    assertEquals(List.of("node 1 is missing"), tell(2 * Notices.SETTLING_NS));
  }

  @Test
  void shouldKeepANoticeOnOneLine() {
    notices.raise("snapshot", "not taken:\n  no space");
    assertEquals(List.of("not taken: no space"), tell(0));
  }

  @Test
  void shouldWriteNoticesToTheEventLog(@TempDir Path directory) throws IOException {
    Path file = directory.resolve("events.jsonl");
    try (EventLog log = EventLog.open(file, "node-0")) {
      log.notices().raise(NoticeCode.DISK_LOW, "disk", "the disk is full");
    }
    String line = Files.readString(file);
    assertTrue(
        line.endsWith(
            "\"event\":\"notice\",\"key\":\"disk\",\"text\":\"DISK_LOW: the disk is full\","
                + "\"code\":\"DISK_LOW\"}\n"),
        line);
  }

  @Test
  void shouldCarryTheCodeInTheText() {
    for (NoticeCode code : NoticeCode.values()) {
      notices.raise(code, "key", "Details.");
      notices.tell(System.nanoTime());
      assertEquals(List.of(new Notice("key", code + ": Details.")), notices.current());
      assertEquals(code, notices.current().get(0).code());
    }
  }

  @Test
  void shouldHaveTheCodeOtherIfTheTextStartsWithNoKnownCode() {
    for (String text : List.of("", "DISK_LOW", "DISK_LOWER: x", "see DISK_LOW: x")) {
      assertEquals(NoticeCode.OTHER, new Notice("key", text).code(), text);
    }
  }
}
