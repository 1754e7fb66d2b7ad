package io.hotpair.engine.flow;

import java.io.IOException;
import java.nio.file.Path;
import org.agrona.CloseHelper;

/** Opens order files. The reader is chosen by the file's content, not by its name. */
final class OrderFiles {
  private OrderFiles() {}

  static OrderFileReader open(Path file) {
    final FlowInput input = FlowInput.open(file);
    try {
      return reader(input);
    } catch (IOException e) {
      CloseHelper.quietClose(input);
      throw input.failure("byte offset 0", e);
    } catch (FlowException e) {
      CloseHelper.quietClose(input);
      throw e;
    }
  }

  private static OrderFileReader reader(FlowInput input) throws IOException {
    final int first = input.peek();
    if (first == FlowInput.END) {
      throw new FlowException(input.name() + ": is empty; name a file with orders in it");
    }
    final String format = ForeignFormat.of(input);
    if (format != null) {
      throw new FlowException(input.name() + ": " + format);
    }
    // ITCH begins with the high byte of a length, and no message is longer than 50 bytes.
    if (first == 0) {
      return new ItchReader(input);
    }
    if (isText(first)) {
      return new LobsterReader(input);
    }
    throw new FlowException(
        input.name()
            + ", byte offset 0: neither LOBSTER messages (text) nor NASDAQ ITCH 5.0 (a two-byte"
            + " length first); convert it to one of them");
  }

  private static boolean isText(int value) {
    return (value >= ' ' && value < 0x7F) || value == '\t' || value == '\r' || value == '\n';
  }
}
