package io.hotpair.engine.flow;

import java.io.IOException;

/**
 * File formats that the user must first convert with another program. They are recognized by their
 * first bytes.
 */
enum ForeignFormat {
  SEVEN_ZIP(
      "7z\274\257\047\034",
      "a .7z, as LOBSTER sends it; unpack it (7z x FILE), then name the"
          + " message file that was in it"),
  XZ("\375" + "7zXZ", "packed with xz; unpack it (unxz FILE)"),
  BZIP2("BZh", "packed with bzip2; unpack it (bunzip2 FILE)"),
  ZSTANDARD("\050\265\057\375", "packed with zstd; unpack it (unzstd FILE)"),
  RAR("Rar!", "a .rar; unpack it, then name the file of orders that was in it"),
  PARQUET("PAR1", "a Parquet file; write it as CSV, without a header"),
  OLD_EXCEL("\320\317\021\340", "a spreadsheet; save it as CSV, unchanged");

  private final String start;
  private final String advice;

  ForeignFormat(String start, String advice) {
    this.start = start;
    this.advice = advice;
  }

  /** Returns advice for the user if the file has one of these formats, otherwise null. */
  static String of(FlowInput input) throws IOException {
    for (ForeignFormat format : values()) {
      if (input.startsWith(format.start)) {
        return "is " + format.advice;
      }
    }
    return null;
  }
}
