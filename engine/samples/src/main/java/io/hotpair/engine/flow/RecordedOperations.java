package io.hotpair.engine.flow;

import io.hotpair.engine.service.Sender;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Reads recorded operations of any service from a file, and repeats them endlessly. Each operation
 * has a 4-byte big-endian length prefix, as written by {@link java.io.DataOutputStream}. A {@link
 * SenderList#MARKER} changes the sender, and a {@link Query#MARKER} makes the next entry a query.
 */
final class RecordedOperations implements OperationSource {
  /** The maximum operation length. A longer operation would not fit a client's largest window. */
  private static final int MAX_BYTES = 1 << 24;

  private static final int BUFFER_LENGTH = 1 << 16;

  private final Path file;
  private final byte[] operation;
  private final SenderList senders = new SenderList();

  /** The senders by their encoding, so that a change of the sender allocates nothing. */
  private final Map<DirectBuffer, Sender> decoded = new HashMap<>();

  private final byte[] senderBytes = new byte[2 * (1 + 0xFF)];
  private final UnsafeBuffer encoded = new UnsafeBuffer(senderBytes);
  private Sender sender = Sender.ANONYMOUS;
  private List<Query> queries = List.of();
  private DataInputStream input;

  /** Reads the entire file once, so that errors are reported before a run starts. */
  RecordedOperations(Path file) {
    this.file = file;
    try {
      operation = new byte[longestOf(file)];
    } catch (FlowException e) {
      String format = ForeignFormat.ofOperations(file);
      throw format == null ? e : new FlowException(file + ": " + format, e);
    }
    rewind();
  }

  private void rewind() {
    input = open(file);
    sender = Sender.ANONYMOUS;
  }

  /** Reads two texts, each of which follows its length in one byte. */
  private void readSender(DataInputStream from) throws IOException {
    int keyAt = readText(from, 0);
    int end = readText(from, keyAt);
    encoded.wrap(senderBytes, 0, end);
    sender = decoded.get(encoded);
    if (sender == null) {
      sender =
          new Sender(
              encoded.getStringWithoutLengthAscii(1, keyAt - 1),
              encoded.getStringWithoutLengthAscii(keyAt + 1, end - keyAt - 1));
      decoded.put(new UnsafeBuffer(Arrays.copyOf(senderBytes, end)), sender);
    }
  }

  private int readText(DataInputStream from, int at) throws IOException {
    int length = from.readUnsignedByte();
    senderBytes[at] = (byte) length;
    from.readFully(senderBytes, at + 1, length);
    return at + 1 + length;
  }

  private int longestOf(Path file) {
    int longest = 0;
    long offset = 0;
    try (DataInputStream input = open(file)) {
      while (hasMore(input)) {
        int length = input.readInt();
        if (length == SenderList.MARKER) {
          readSender(input);
          offset += Integer.BYTES + encoded.capacity();
          if (!sender.equals(Sender.ANONYMOUS) && !hasMore(input)) {
            throw new EOFException(); // only the marker that resets the sender may come last
          }
          continue;
        }
        senders.add(sender);
        boolean isQuery = length == Query.MARKER;
        if (isQuery) {
          offset += Integer.BYTES;
          length = input.readInt();
        }
        if (length < 1 || length > MAX_BYTES) {
          throw new FlowException(
              file
                  + ", byte offset "
                  + offset
                  + ": an operation of "
                  + length
                  + " bytes; each operation must follow its length, as a 4-byte big-endian"
                  + " integer");
        }
        input.skipNBytes(length);
        if (!isQuery) {
          longest = Math.max(longest, length);
        }
        offset += Integer.BYTES + length;
      }
    } catch (IllegalArgumentException e) {
      throw new FlowException(file + ", byte offset " + offset + ": " + e.getMessage(), e);
    } catch (EOFException e) {
      throw new FlowException(
          file + ", byte offset " + offset + ": the file ends within an operation", e);
    } catch (IOException e) {
      throw unreadable(file, e);
    }
    if (longest == 0) {
      throw new FlowException(file + ": has no operations");
    }
    return longest;
  }

  private static DataInputStream open(Path file) {
    try {
      InputStream content = Files.newInputStream(file);
      return new DataInputStream(new BufferedInputStream(content, BUFFER_LENGTH));
    } catch (NoSuchFileException e) {
      throw new FlowException(file + ": no such file; check its name", e);
    } catch (IOException e) {
      throw unreadable(file, e);
    }
  }

  private static FlowException unreadable(Path file, IOException cause) {
    return new FlowException(file + ": cannot be read (" + cause.getMessage() + ")", cause);
  }

  private static boolean hasMore(InputStream input) throws IOException {
    input.mark(1);
    boolean hasMore = input.read() >= 0;
    input.reset();
    return hasMore;
  }

  @Override
  public int next(MutableDirectBuffer into, int offset) {
    try {
      int length = readLength();
      queries = length == Query.MARKER ? new ArrayList<>() : List.of();
      for (; length == Query.MARKER; length = readLength()) {
        queries.add(new Query(sender, input.readNBytes(input.readInt())));
      }
      input.readFully(operation, 0, length);
      into.putBytes(offset, operation, 0, length);
      return length;
    } catch (IOException e) {
      throw unreadable(file, e);
    }
  }

  private int readLength() throws IOException {
    while (true) {
      if (!hasMore(input)) {
        input.close();
        rewind();
      }
      int length = input.readInt();
      if (length != SenderList.MARKER) {
        return length;
      }
      readSender(input);
    }
  }

  @Override
  public List<Query> queries() {
    return queries;
  }

  @Override
  public Sender sender() {
    return sender;
  }

  @Override
  public List<Sender> senders() {
    return senders.toList();
  }

  @Override
  public int longest() {
    return operation.length;
  }

  @Override
  public void close() {
    try {
      input.close();
    } catch (IOException e) {
      throw unreadable(file, e);
    }
  }
}
