package io.hotpair.engine.kernel.state;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LongTableTest {
  @ParameterizedTest
  @ValueSource(longs = {1, 1L << 32, -4096})
  void shouldAgreeWithAMapWhileItGrowsAndAfterItIsCleared(long stride) {
    LongTable table = new LongTable(2);
    Random random = new Random(stride);
    for (int round = 0; round < 2; round++) {
      TreeMap<Long, Long> model = new TreeMap<>();
      for (long step = 1; step <= 40_000; step++) {
        long key = stride * random.nextInt(20_000);
        int row = table.find(key);
        assertEquals(model.getOrDefault(key, 0L), table.get(row, 1));
        if (row == LongTable.NONE) {
          row = table.add(key);
          assertEquals(0, table.get(row, 1));
          table.set(row, 1, step);
          model.put(key, step);
        } else if (random.nextBoolean()) {
          table.remove(row);
          model.remove(key);
        }
      }
      assertArrayEquals(
          model.keySet().stream().mapToLong(key -> key).toArray(), table.sortedKeys());
      table.clear();
    }
  }
}
