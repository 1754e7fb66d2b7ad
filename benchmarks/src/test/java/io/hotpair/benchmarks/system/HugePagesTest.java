package io.hotpair.benchmarks.system;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class HugePagesTest {
  private static final String ORDINARY = "tmpfs /dev/shm tmpfs rw,relatime 0 0";
  private static final String HUGE = "hotpair-bench /dev/shm tmpfs rw,relatime,huge=always 0 0";
  private static final String ELSEWHERE = "tmpfs /mnt tmpfs rw,relatime,huge=always 0 0";

  @Test
  void shouldDescribeWhichMemoryUsesHugePages() {
    assertEquals("heap and Aeron's buffers", HugePages.describe(true, List.of(ORDINARY, HUGE)));
    assertEquals("heap", HugePages.describe(true, List.of(ORDINARY, ELSEWHERE)));
    assertEquals("Aeron's buffers", HugePages.describe(false, List.of(HUGE)));
    assertEquals("nothing", HugePages.describe(false, List.of()));
  }

  @Test
  void shouldLookAtTheMountThatHidesTheOthers() {
    assertEquals("nothing", HugePages.describe(false, List.of(HUGE, ORDINARY)));
  }
}
