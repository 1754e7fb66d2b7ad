package io.hotpair.engine.flow;

import io.hotpair.engine.internal.text.VisibleText;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A flyweight for the current line of a LOBSTER message file. It normally allocates only to report
 * an error. It accepts the changes that spreadsheets and data frames make: other separators,
 * quotes, spaces, a header, a column of row numbers, and empty rows.
 */
final class LobsterLine {
  static final int TIME = 0;
  static final int TYPE = 1;
  static final int ORDER_ID = 2;
  static final int SIZE = 3;
  static final int PRICE = 4;
  static final int DIRECTION = 5;

  private static final int COLUMNS = 6;

  /** Many files have a seventh column with the market participant, which is ignored. */
  private static final int MAX_COLUMNS = 7;

  private static final int MAX_LENGTH = 256;
  private static final String SEPARATORS = "\t;|,";
  private static final String COLUMN_NAMES = "time, type, order id, size, price, direction";
  private static final String ADVICE = "; correct the line or remove it";
  private static final String BOOK_ADVICE =
      "; if this is LOBSTER's order book file, name the message file beside it";

  private final FlowInput input;
  private final byte[] bytes = new byte[MAX_LENGTH + 1];
  private final int[] starts = new int[COLUMNS];
  private final int[] ends = new int[COLUMNS];
  private byte separator;

  /** The index of the first data column: 1 if a column of row numbers comes first, otherwise 0. */
  private int firstColumn;

  private int length;
  private long lineNumber;

  LobsterLine(FlowInput input) {
    this.input = input;
  }

  /**
   * Reads the next non-empty line and splits it into columns. Returns false at the end of the file.
   */
  boolean read() throws IOException {
    if (!readText()) {
      return false;
    }
    if (separator == 0) {
      separator = findSeparator();
      if (isHeader() && !readText()) {
        return false;
      }
    }
    final int columns = split();
    if (columns < COLUMNS || columns > MAX_COLUMNS) {
      throw wrongColumns(columns);
    }
    return true;
  }

  private boolean readText() throws IOException {
    do {
      lineNumber++;
      length = input.readLine(bytes);
      if (length == FlowInput.END) {
        return false;
      }
      if (length > MAX_LENGTH) {
        throw error(
            "longer than " + MAX_LENGTH + " bytes, so it is not a LOBSTER message" + BOOK_ADVICE);
      }
    } while (isEmpty());
    return true;
  }

  /** Returns whether the line contains only separators, spaces and quotes. */
  private boolean isEmpty() {
    for (int i = 0; i < length; i++) {
      if (!isPadding(bytes[i]) && SEPARATORS.indexOf(bytes[i]) < 0) {
        return false;
      }
    }
    return true;
  }

  /** Detects the separator. The comma is tried last, because it may be a decimal separator. */
  private byte findSeparator() {
    for (int i = 0; i < SEPARATORS.length(); i++) {
      separator = (byte) SEPARATORS.charAt(i);
      if (split() >= COLUMNS) {
        return separator;
      }
    }
    return ',';
  }

  private boolean isHeader() {
    final List<String> cells = new ArrayList<>();
    for (final String cell :
        text(0, length).split(Pattern.quote(Character.toString(separator)), -1)) {
      cells.add(cell.replace('"', ' ').strip());
    }
    try {
      final int first = LobsterHeader.firstColumn(cells);
      firstColumn = Math.max(0, first);
      return first != LobsterHeader.NONE;
    } catch (IllegalArgumentException e) {
      throw error(
          "the column \""
              + e.getMessage()
              + "\" is not where LOBSTER's files have it ("
              + COLUMN_NAMES
              + "); put the columns in this order");
    }
  }

  /** Locates the columns and returns their count, excluding empty extra columns at the end. */
  private int split() {
    int column = -firstColumn;
    int start = 0;
    boolean isQuoted = false;
    int columns = 0;
    for (int i = 0; i <= length; i++) {
      if (i == length || (bytes[i] == separator && !isQuoted)) {
        if (column >= 0 && column < COLUMNS) {
          trim(column, start, i);
        }
        column++;
        if (i > start) {
          columns = column;
        }
        start = i + 1;
      } else if (bytes[i] == '"') {
        isQuoted = !isQuoted;
      }
    }
    return Math.max(columns, Math.min(column, COLUMNS));
  }

  private void trim(int column, int from, int to) {
    int start = from;
    int end = to;
    while (start < end && isPadding(bytes[start])) {
      start++;
    }
    while (end > start && isPadding(bytes[end - 1])) {
      end--;
    }
    starts[column] = start;
    ends[column] = end;
  }

  private static boolean isPadding(byte value) {
    return value == ' ' || value == '"';
  }

  /** Returns the integer in a column. A trailing ".0", which data frames write, is accepted. */
  long number(int column) {
    final int end = isFloat(column) ? ends[column] - 2 : ends[column];
    int i = starts[column];
    final boolean negative = i < end && bytes[i] == '-';
    if (negative) {
      i++;
    }
    if (i == end) {
      throw wrong(column, "is not a whole number");
    }
    long value = 0;
    for (; i < end; i++) {
      final int digit = bytes[i] - '0';
      if (digit < 0 || digit > 9) {
        return scientific(column);
      }
      if (value > (Long.MAX_VALUE - digit) / 10) {
        throw wrong(column, "does not fit 64 bits");
      }
      value = value * 10 + digit;
    }
    return negative ? -value : value;
  }

  /**
   * Parses an integer in NumPy's notation, such as 1.80e+01. Rejects a value such as 1.8E+07,
   * because its last digits have been lost.
   */
  private long scientific(int column) {
    final String text = text(starts[column], ends[column]);
    if (text.indexOf('e') > 0 || text.indexOf('E') > 0) {
      try {
        final BigDecimal value = new BigDecimal(text);
        if (value.scale() >= 0) {
          return value.longValueExact();
        }
      } catch (ArithmeticException | NumberFormatException e) {
        // Reported below.
      }
    }
    throw wrong(column, "is not a whole number");
  }

  private boolean isFloat(int column) {
    final int end = ends[column];
    return end - starts[column] > 2 && bytes[end - 2] == '.' && bytes[end - 1] == '0';
  }

  /**
   * Validates the time column. Operations do not use the time, but a line without a time is
   * invalid.
   */
  void checkTime() {
    int points = 0;
    for (int i = starts[TIME]; i < ends[TIME]; i++) {
      if (bytes[i] == '.' || bytes[i] == ',') {
        points++;
      } else if (bytes[i] < '0' || bytes[i] > '9') {
        checkScientificTime();
        return;
      }
    }
    if (points > 1 || ends[TIME] - starts[TIME] == points) {
      throw wrong(TIME, "is not a number of seconds");
    }
  }

  private void checkScientificTime() {
    try {
      if (new BigDecimal(text(starts[TIME], ends[TIME]).replace(',', '.')).signum() >= 0) {
        return;
      }
    } catch (NumberFormatException e) {
      // Reported below.
    }
    throw wrong(TIME, "is not a number of seconds");
  }

  String where() {
    return "line " + lineNumber;
  }

  FlowException wrong(int column, String what) {
    return error(
        COLUMN_NAMES.split(", ")[column]
            + " (column "
            + (column + firstColumn + 1)
            + ") \""
            + VisibleText.of(
                new String(
                    bytes, starts[column], ends[column] - starts[column], StandardCharsets.UTF_8))
            + "\" "
            + what
            + ADVICE);
  }

  private FlowException wrongColumns(int columns) {
    // An order book file has four columns for each of its levels.
    final boolean isBook = lineNumber == 1 && columns % 4 == 0;
    return error(
        columns
            + (columns == 1 ? " column" : " columns")
            + " where 6 columns belong ("
            + COLUMN_NAMES
            + ")"
            + (isBook ? BOOK_ADVICE : ADVICE));
  }

  private String text(int start, int end) {
    return new String(bytes, start, end - start, StandardCharsets.ISO_8859_1);
  }

  private FlowException error(String what) {
    return new FlowException(input.name() + ", " + where() + ": " + what);
  }
}
