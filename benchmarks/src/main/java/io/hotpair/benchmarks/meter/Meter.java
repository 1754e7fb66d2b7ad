package io.hotpair.benchmarks.meter;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** One build's cluster and clients. The thread that opens a meter must also drive and close it. */
public interface Meter extends AutoCloseable {
  /**
   * Where and what a meter runs.
   *
   * @param channel a value of {@code hotpair.channel}.
   * @param orders the encoded operations of one day, which the client repeats.
   */
  record Setup(Path directory, Path memory, String channel, int portBase, List<byte[]> orders) {}

  /** Starts a cluster from the given jars and class directories. */
  static Meter open(List<Path> classPath, Setup setup) {
    return CountingLoader.newMeter(classPath, setup);
  }

  /** Sends this many orders at once, and returns when all are answered. */
  void trade(int orders);

  /** Lets the build's time pass with its work, so that timers add no more calls on a slow host. */
  void stepClock();

  /** Trades one order, and counts all datagrams that it causes, including the delayed ones. */
  long datagramsOfLoneOrder();

  /** Keeps the cluster connected. Call this every few milliseconds while another meter trades. */
  void keepAlive();

  /** Returns the medians since the last call, and resets them. */
  Map<Figure, Double> read();

  @Override
  void close();
}
