package io.hotpair.engine.kernel.state;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class SendQueueTest {
  private final SendQueue queue = new SendQueue();
  private final StringBuilder stream = new StringBuilder();
  private int room;
  private int turns;

  private final class Sender extends SendQueue.Sender {
    private final String name;
    private int unsent;

    Sender(String name, int unsent) {
      this.name = name;
      this.unsent = unsent;
      queue.add(this);
    }

    @Override
    protected int takeTurn() {
      int count = Math.min(room, unsent);
      stream.append(name.repeat(count));
      room -= count;
      unsent -= count;
      turns++;
      return count;
    }

    @Override
    protected boolean hasUnsent() {
      return unsent > 0;
    }
  }

  @Test
  void shouldNotLetALongBacklogStarveTheOthersOnItsStream() {
    new Sender("a", 1_000);
    new Sender("b", 1_000);
    new Sender("c", 1);
    for (int window : new int[] {2, 0, 2, 0, 0, 2, 2}) {
      room = window;
      queue.poll(Integer.MAX_VALUE);
    }
    assertEquals("aabbcabb", stream.toString());
  }

  @Test
  void shouldVisitASenderOnceAndThenForgetIt() {
    room = 9;
    queue.add(new Sender("a", 2));
    assertEquals(2, queue.poll(Integer.MAX_VALUE));
    assertEquals(0, queue.poll(Integer.MAX_VALUE));
    assertEquals(1, turns);
  }
}
