package positions;

import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/**
 * The operation: buy a quantity, or sell it if it is negative. It is encoded as words with spaces
 * between them, which keeps the journal readable.
 *
 * @param requestId chosen by the caller. The service only copies it into the fill.
 */
record Order(String requestId, String account, String symbol, long quantity) {
  private static final Pattern WORD = Pattern.compile("[A-Za-z0-9._-]{1,64}");
  private static final long MAX_QUANTITY = 1_000_000_000;

  Order {
    requireWord("request id", requestId);
    requireWord("account", account);
    requireWord("symbol", symbol);
    if (quantity == 0 || quantity < -MAX_QUANTITY || quantity > MAX_QUANTITY) {
      throw new IllegalArgumentException("The quantity must be 1 to 10^9, or -1 to -10^9.");
    }
  }

  static String requireWord(String what, String value) {
    if (value == null || !WORD.matcher(value).matches()) {
      throw new IllegalArgumentException(
          "The " + what + " must be 1 to 64 letters, digits and characters of ._-");
    }
    return value;
  }

  static Order parse(String text) {
    String[] words = text.split(" ", 4);
    return new Order(words[0], words[1], words[2], Long.parseLong(words[3]));
  }

  String text() {
    return requestId + " " + account + " " + symbol + " " + quantity;
  }

  byte[] bytes() {
    return text().getBytes(StandardCharsets.US_ASCII);
  }
}
