package io.hotpair.engine.report;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;

/** Reads the class path resources that HTML pages need. */
public final class PageParts {
  private static final String PLOTS = "/META-INF/echarts/echarts.common.min.js";

  private PageParts() {}

  /** Returns the ECharts plotting script, encoded in UTF-8. */
  public static byte[] plots() {
    return read(PageParts.class, PLOTS);
  }

  /** Reads a resource relative to the given class. */
  public static byte[] read(Class<?> beside, String name) {
    try (InputStream stream = beside.getResourceAsStream(name)) {
      if (stream == null) {
        throw new IllegalStateException(name + " is not on the class path: build Hotpair again");
      }
      return stream.readAllBytes();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
