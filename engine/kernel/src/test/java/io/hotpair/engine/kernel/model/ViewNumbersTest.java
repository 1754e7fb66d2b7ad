package io.hotpair.engine.kernel.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class ViewNumbersTest {
  @Test
  void shouldShortenOnlyLongNumbers() {
    assertEquals("0", ViewNumbers.format(0));
    assertEquals("57", ViewNumbers.format(57));
    assertEquals("wv65.3", ViewNumbers.format(15_333_890_000_003L));
    assertEquals("t2t9ya32s", ViewNumbers.format(220_456_789_012L));
  }

  @Test
  void shouldReadBackBothFormsOfEveryNumber() {
    SplittableRandom random = new SplittableRandom(1);
    for (int i = 0; i < 2_000; i++) {
      long any = random.nextLong(Long.MAX_VALUE) >>> random.nextInt(Long.SIZE);
      for (long number : new long[] {any, Ballot.baseOf(any) + i}) {
        assertEquals(number, ViewNumbers.parse(ViewNumbers.format(number)));
        assertEquals(number, ViewNumbers.parse(Long.toString(number)));
      }
    }
  }

  @Test
  void shouldRejectOtherText() {
    String[] texts = {
      "", "-1", "wv65", "wv65.", ".3", "wv65.10000000", "t", "1 2", "zzzzzzzzzz.1", "9".repeat(20)
    };
    for (String text : texts) {
      Exception e = assertThrows(IllegalArgumentException.class, () -> ViewNumbers.parse(text));
      assertTrue(e.getMessage().startsWith("'" + text + "' is "), e.getMessage());
    }
  }
}
