package io.hotpair.engine.venue;

import io.hotpair.engine.service.OperationGenerator;
import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.MutableDirectBuffer;

/** Generates orders for all accounts, including an occasional invalid order. */
public final class VenueOrders implements OperationGenerator {
  private static final int KINDS = 20;

  /** Returns {@code count} orders from a fixed seed. */
  static List<byte[]> list(int count) {
    VenueOrders orders = new VenueOrders();
    SplittableRandom random = new SplittableRandom(1);
    ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
    List<byte[]> list = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      int length = orders.next(random, buffer);
      list.add(Arrays.copyOf(buffer.byteArray(), length));
    }
    return list;
  }

  /** Writes the orders of {@link #list} to a file for {@code --operations}. */
  static Path file(Path directory, int count) throws IOException {
    Path file = directory.resolve("operations");
    try (DataOutputStream out =
        new DataOutputStream(new BufferedOutputStream(Files.newOutputStream(file)))) {
      for (byte[] operation : list(count)) {
        out.writeInt(operation.length);
        out.write(operation);
      }
    }
    return file;
  }

  @Override
  public int next(RandomGenerator random, MutableDirectBuffer operation) {
    int kind = random.nextInt(KINDS);
    operation.putByte(0, kind == 0 ? 0 : kind % 2 == 0 ? Venue.BUY : Venue.SELL);
    operation.putInt(1, random.nextInt(Venue.ACCOUNTS));
    return Venue.LENGTH;
  }
}
