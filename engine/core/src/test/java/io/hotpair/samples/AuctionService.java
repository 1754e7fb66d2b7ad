package io.hotpair.samples;

import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.Outputs;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.engine.service.ServiceContext;
import io.hotpair.engine.service.SnapshotInput;
import io.hotpair.engine.service.SnapshotOutput;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Accepts bids (bidder, price), publishes the best price, and notifies the bidder who was outbid.
 */
public final class AuctionService implements ReplicatedService {
  private static final int PRICES = 1;

  private final UnsafeBuffer frame = new UnsafeBuffer(new byte[2 * Long.BYTES]);
  private Outputs outputs;
  private long bestBidder;
  private long bestPrice;

  @Override
  public void onStart(ServiceContext context) {
    outputs = context.outputs("prices"); // stream 1
  }

  @Override
  public int onOperation(Operation bid, MutableDirectBuffer answer) {
    if (bid.length() < 2 * Long.BYTES) {
      return 0;
    }
    long bidder = bid.buffer().getLong(bid.offset());
    long price = bid.buffer().getLong(bid.offset() + Long.BYTES);
    if (price > bestPrice) {
      outputs.buffer().putLong(0, price);
      outputs.toStream(PRICES, Long.BYTES);
      if (bestPrice > 0) {
        outputs.buffer().putLong(0, price);
        outputs.toOwner(bestBidder, Long.BYTES);
      }
      bestBidder = bidder;
      bestPrice = price;
    }
    answer.putLong(0, bestPrice);
    return Long.BYTES;
  }

  @Override
  public void writeSnapshot(SnapshotOutput output) {
    frame.putLong(0, bestBidder);
    frame.putLong(Long.BYTES, bestPrice);
    output.frame(frame, 0, frame.capacity());
  }

  @Override
  public void readSnapshot(SnapshotInput input) {
    input.poll((DirectBuffer buffer, int offset, int length) -> {
      bestBidder = buffer.getLong(offset);
      bestPrice = buffer.getLong(offset + Long.BYTES);
    });
  }
}
