package io.hotpair.engine.kernel.node.sessions;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Counts the sessions that this node answers at each address. The apply thread writes the table,
 * and the sequencing thread reads it.
 */
final class AnswerAddresses {
  private final Map<String, Integer> sessionsAt = new ConcurrentHashMap<>();

  void add(int streamId, String channel) {
    count(streamId, channel, 1);
  }

  void remove(int streamId, String channel) {
    count(streamId, channel, -1);
  }

  boolean contains(int streamId, String channel) {
    return sessionsAt.containsKey(key(streamId, channel));
  }

  private void count(int streamId, String channel, int change) {
    sessionsAt.merge(
        key(streamId, channel), change, (count, more) -> count + more == 0 ? null : count + more);
  }

  private static String key(int streamId, String channel) {
    return streamId + " " + channel;
  }
}
