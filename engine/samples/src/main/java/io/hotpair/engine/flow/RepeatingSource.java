package io.hotpair.engine.flow;

import java.nio.file.Path;
import org.agrona.MutableDirectBuffer;

/**
 * Repeats the operations of an order file endlessly, with new order ids in each pass. Between
 * passes, all resting orders are cancelled, as at the end of a trading day. Otherwise they would
 * trade with the orders of the next pass.
 */
final class RepeatingSource implements OperationSource {
  private final Path file;
  private final OrderEncoder encoder;
  private FileSource round;
  private boolean roundIsEmpty = true;
  private long skippedBefore;

  RepeatingSource(Path file) {
    this.file = file;
    encoder = new OrderEncoder(file);
    round = FileSource.open(file, encoder);
  }

  @Override
  public int next(MutableDirectBuffer into, int offset) {
    int length = round.next(into, offset);
    if (length == END) {
      if (roundIsEmpty) {
        throw new FlowException(
            file + ": none of its events is an operation; name a file with orders in it");
      }
      encoder.wrap(into, offset);
      if (encoder.endDay()) {
        return encoder.length();
      }
      beginRound();
      length = round.next(into, offset);
    }
    roundIsEmpty = false;
    return length;
  }

  @Override
  public long skipped() {
    return skippedBefore + round.skipped();
  }

  @Override
  public long altered() {
    return round.altered();
  }

  @Override
  public void close() {
    round.close();
  }

  private void beginRound() {
    skippedBefore += round.skipped();
    round.close();
    encoder.nextRound();
    round = FileSource.open(file, encoder);
  }
}
