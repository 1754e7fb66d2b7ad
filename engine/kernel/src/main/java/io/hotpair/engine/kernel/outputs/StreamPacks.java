package io.hotpair.engine.kernel.outputs;

import io.hotpair.journal.record.OutputPackWriter;
import io.hotpair.journal.record.OutputRecord;
import java.util.ArrayList;
import java.util.List;

/**
 * The latest outputs of one stream that has subscribers, as the packs that are sent. An output is
 * encoded once, however many subscribers it has. A pack stays open until it is full or a subscriber
 * wants it. Used on the apply thread.
 */
final class StreamPacks {
  /** The subscribers that wait for the stream's next output. */
  final List<Subscriber> caughtUp = new ArrayList<>();

  /** The number of subscribers, in any state. */
  int subscribers;

  private final PackSlab slab;
  private final OutputPackWriter open;
  private long newest = PackSlab.NONE;

  // The last output of the open pack.
  private long number;
  private long epoch;

  StreamPacks(PackSlab slab, int packBytes) {
    this.slab = slab;
    open = new OutputPackWriter(Feed.FIRST_PACK_LENGTH, packBytes);
  }

  /** Adds the stream's next output. */
  void add(OutputRecord output) {
    if (!output.isPackable()) {
      seal();
      newest =
          slab.add(
              newest,
              output.number(),
              output.number(),
              output.epoch(),
              output.encode(),
              output.recordLength());
    } else if (!open.add(output)) {
      seal();
      open.add(output);
    }
    number = output.number();
    epoch = output.epoch();
  }

  private void seal() {
    if (!open.isEmpty()) {
      newest =
          slab.add(newest, number - open.count() + 1, number, epoch, open.seal(), open.length());
      open.clear();
    }
  }

  /** Lets packs fill a datagram with the given payload length. */
  void growTo(int datagramLength) {
    open.growTo(datagramLength);
  }

  /**
   * Returns the pack that has an output, or {@link PackSlab#NONE} if the output is older than the
   * packs.
   *
   * @param hint the result of the subscriber's previous call, which saves the search.
   */
  long find(long wanted, long hint) {
    if (wanted > number - open.count()) {
      seal();
    }
    long pack = newest;
    if (slab.has(hint) && wanted <= slab.lastNumber(hint) + 1) {
      pack = wanted > slab.lastNumber(hint) ? slab.next(hint) : hint;
    }
    while (slab.has(pack) && slab.firstNumber(pack) > wanted) {
      pack = slab.previous(pack);
    }
    if (pack != PackSlab.NONE && !slab.has(pack)) {
      slab.onMissed();
    }
    return slab.has(pack) && slab.lastNumber(pack) >= wanted ? pack : PackSlab.NONE;
  }

  /** Drops the open pack, because a snapshot has replaced the state. */
  void clear() {
    open.clear();
  }
}
