package io.hotpair.transport.streams;

import io.aeron.exceptions.AeronEvent;
import io.hotpair.transport.channel.ChannelSpec;
import io.hotpair.transport.driver.MediaDriverLauncher;
import io.hotpair.transport.frame.ClusterId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * A node's open {@link AnswerStream}s of one purpose, by the client's address. A stream stays open
 * for as long as a recipient uses it. Thread-safe.
 */
final class AnswerStreams {

  private static final class Entry {
    private final AnswerStream stream;
    private int users;

    Entry(AnswerStream stream) {
      this.stream = stream;
    }
  }

  private final Map<List<Object>, Entry> entries = new HashMap<>();
  private final MediaDriverLauncher driver;
  private final ClusterId cluster;
  private final int nodeId;

  AnswerStreams(MediaDriverLauncher driver, ClusterId cluster, int nodeId) {
    this.nodeId = nodeId;
    this.driver = driver;
    this.cluster = cluster;
  }

  /** Returns the stream with the given term length to an address, which may still be opening. */
  synchronized AnswerStream acquire(ChannelSpec address, int termLength) {
    List<Object> key = keyOf(address, termLength);
    Entry entry = entries.get(key);
    if (entry == null) {
      entry = new Entry(new AnswerStream(driver, cluster, address, termLength, nodeId));
      entries.put(key, entry);
      driver.submit(entry.stream::open);
    } else if (entry.stream.forgetFailure()) {
      // The cause may be gone, and a busy gateway never runs out of recipients.
      driver.submit(entry.stream::open);
    }
    entry.users++;
    return entry.stream;
  }

  synchronized void release(ChannelSpec address, AnswerStream stream) {
    List<Object> key = keyOf(address, stream.termLength());
    if (--Objects.requireNonNull(entries.get(key)).users == 0) {
      entries.remove(key);
      driver.submit(stream::close);
    }
  }

  /**
   * An address has one stream, and further ones only for long payloads. The key is no record,
   * because linking a record's hashCode would stall the first session for tens of milliseconds.
   */
  private static List<Object> keyOf(ChannelSpec address, int termLength) {
    return List.of(address.channel(), address.streamId(), termLength);
  }

  /** Reports a problem that the node survives. */
  void warn(String text) {
    driver.aeron().context().errorHandler().onError(new AeronEvent(text));
  }
}
