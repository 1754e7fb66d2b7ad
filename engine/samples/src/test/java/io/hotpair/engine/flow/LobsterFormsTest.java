package io.hotpair.engine.flow;

import static io.hotpair.testing.TextAssertions.assertFails;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests LOBSTER files as downloaded, and as rewritten by spreadsheets and data frames. */
class LobsterFormsTest {
  private static final String[] ROWS = {
    "34200.004241176,1,501,20,2500000,1",
    "34200.2,1,502,30,2510000,-1",
    "34200.3,4,502,10,2510000,-1",
    "34200.4,2,501,5,2500000,1",
    "34200.5,5,0,7,2505000,1",
    "34201,7,0,0,-1,-1",
    "34202,7,0,0,1,-1",
    "34203.6,3,501,15,2500000,1"
  };
  private static final String[] NAMES = {"Time", "Type", "OrderID", "Size", "Price", "Direction"};

  @TempDir Path directory;

  private static Stream<Arguments> forms() {
    final String plain = String.join("\n", ROWS) + "\n";
    return Stream.of(
        Arguments.of("market participant", eachRow(row -> row + ",null")),
        Arguments.of("header", String.join(",", NAMES) + "\n" + plain),
        Arguments.of("seven names", String.join(",", NAMES) + ",MPID\n" + plain),
        Arguments.of("numbers as header", "0,1,2,3,4,5\n" + plain),
        Arguments.of(
            "row numbers", "\"\",\"V1\",\"V2\",\"V3\",\"V4\",\"V5\",\"V6\"\n" + numbered()),
        Arguments.of("empty last lines", plain + "\r\n\n   \n,,,,,\n"),
        Arguments.of("empty first line", "\n" + plain),
        Arguments.of("line ends of old", plain.replace('\n', '\r')),
        Arguments.of("tabs", plain.replace(',', '\t')),
        Arguments.of("semicolons", plain.replace(',', ';')),
        Arguments.of("pipes", plain.replace(',', '|')),
        Arguments.of("pipes and header", ("0,1,2,3,4,5\n" + plain).replace(',', '|')),
        Arguments.of("decimal comma", plain.replace(',', ';').replace('.', ',')),
        Arguments.of("blanks", plain.replace(",", ", ").replace("\n", " \n")),
        Arguments.of("quotes", eachRow(row -> '"' + row.replace(",", "\",\"") + '"')),
        Arguments.of(
            "quoted decimal comma",
            eachRow(row -> '"' + row.replaceFirst(",", "\",").replaceFirst("\\.", ","))),
        Arguments.of("floats", eachRow(row -> row.replaceAll("(,-?[0-9]+)", "$1.0"))),
        Arguments.of("exponents", scientific()),
        Arguments.of("empty columns behind", eachRow(row -> row + ",,,")));
  }

  private static String eachRow(UnaryOperator<String> change) {
    return String.join("\n", Stream.of(ROWS).map(change).toList()) + "\n";
  }

  private static String scientific() {
    final StringBuilder rows = new StringBuilder();
    for (final String row : ROWS) {
      for (final String cell : row.split(",")) {
        rows.append(String.format(Locale.ROOT, "%.18e,", Double.parseDouble(cell)));
      }
      rows.setCharAt(rows.length() - 1, '\n');
    }
    return rows.toString();
  }

  private static String numbered() {
    final List<String> rows = new ArrayList<>();
    for (final String row : ROWS) {
      rows.add("\"" + (rows.size() + 1) + "\"," + row);
    }
    return String.join("\n", rows) + "\n";
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("forms")
  void shouldReadTheSameOrders(String name, String content) {
    final List<String> expected = read(Flows.text(ROWS), 1);
    assertEquals(7, expected.size());
    assertEquals(expected, read(content.getBytes(StandardCharsets.UTF_8), 1));
    final byte[] marked = ("\ufeff" + content).getBytes(StandardCharsets.UTF_8);
    assertEquals(expected, read(marked, 1));
    assertEquals(expected, read(Flows.gzip(marked), 1));
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-16", "x-UTF-16LE-BOM", "UTF-16LE", "UTF-16BE"})
  void shouldNameAnotherEncodingAsTheCause(Charset charset) {
    final byte[] content = String.join("\r\n", ROWS).getBytes(charset);
    assertFails(FlowException.class, () -> read(content, 1), "save it as UTF-8");
  }

  @Test
  void shouldSkipAuctionsWhichNameNoOrder() {
    final String[] rows = Arrays.copyOf(ROWS, ROWS.length + 1);
    rows[ROWS.length] = "57600.1,6,-1,900,2505000,-1";
    assertEquals(read(Flows.text(ROWS), 1), read(Flows.text(rows), 2));
  }

  @Test
  void shouldReadTheMessageFileInAZip() throws IOException {
    final List<String> expected = read(Flows.text(ROWS), 1);
    final byte[] message = Flows.text(ROWS);
    final byte[] book = Flows.text("2500000,20,2490000,100");
    assertEquals(expected, read(zip("orders.csv", message), 1));
    assertEquals(expected, read(zip("orders.csv.gz", Flows.gzip(message)), 1));
    assertEquals(
        expected,
        read(
            zip(
                "AAPL_2012-06-21_orderbook_1.csv",
                book,
                "AAPL_2012-06-21_message_1.csv",
                message,
                "__MACOSX/._AAPL_2012-06-21_message_1.csv",
                new byte[] {0, 5, 22, 7},
                "ReadMe.txt",
                Flows.text("read me")),
            1));
  }

  @Test
  void shouldListTheCandidatesInAnAmbiguousZip() throws IOException {
    final byte[] message = Flows.text(ROWS);
    Flows.refuse(
        Flows.write(directory, zip("a_message_1.csv", message, "b_message_1.csv", message)),
        "holds 2 candidate files (a_message_1.csv, b_message_1.csv)",
        "unpack it");
    Flows.refuse(Flows.write(directory, zip("a/", new byte[0])), "holds no file");
    Flows.refuse(
        Flows.write(directory, zip("[Content_Types].xml", message, "xl/workbook.xml", message)),
        "is a spreadsheet; save it as CSV");
    final byte[] whole = zip("a_message_1.csv", message);
    Flows.refuse(Flows.write(directory, Arrays.copyOf(whole, whole.length / 2)), "the .zip is");
  }

  @ParameterizedTest
  @CsvSource({
    "377ABCAF271C0004, '.7z, as LOBSTER sends it; unpack it'",
    "FD377A585A000004, unxz",
    "425A683931415926, bunzip2",
    "28B52FFD00000000, unzstd",
    "5041523115041500, Parquet",
    "D0CF11E0A1B11AE1, spreadsheet",
  })
  void shouldNameTheFormatThatItDoesNotRead(String start, String advice) {
    final byte[] content = HexFormat.of().parseHex(start);
    Flows.refuse(Flows.write(directory, content), ": is ", advice);
  }

  @Test
  void shouldNameTheOrderBookFile() {
    for (final int levels : new int[] {1, 2, 10, 50}) {
      final String row = "5853300,18,5853200,20,".repeat(levels);
      Flows.refuse(
          Flows.write(directory, Flows.text(row.substring(0, row.length() - 1))),
          "line 1: ",
          "name the message file beside it");
    }
  }

  @Test
  void shouldRefuseColumnsInAnotherOrder() {
    final String[] rows = {"Time,Type,OrderID,Price,Size,Direction", "34200.1,1,501,2500000,20,1"};
    Flows.refuse(
        Flows.write(directory, Flows.text(rows)),
        "line 1: ",
        "\"Price\" is not where LOBSTER's files have it");
  }

  private List<String> read(byte[] content, int skipped) {
    final OperationSource source = FlowSources.orders(Flows.write(directory, content));
    final List<String> operations = Flows.describe(source);
    assertEquals(skipped, source.skipped());
    return operations;
  }

  private static byte[] zip(Object... namesAndContents) throws IOException {
    final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
      for (int i = 0; i < namesAndContents.length; i += 2) {
        zip.putNextEntry(new ZipEntry((String) namesAndContents[i]));
        zip.write((byte[]) namesAndContents[i + 1]);
      }
    }
    return bytes.toByteArray();
  }
}
