package io.hotpair.engine.operator.console;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.testing.Program;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** User-defined names must be displayed literally, not interpreted as HTML. */
class ConsoleTextIT {
  private static final String NAME = "<img src=x onerror=document.title='run'>";

  @TempDir private Path directory;

  @Test
  void shouldShowMarkupAsText() throws Exception {
    ShownSystem.assumePrograms("chromium");
    Settings settings =
        Settings.defaults().with(Setting.DIR, directory).with(Setting.CLUSTER, NAME);
    ShownPair pair = new ShownPair(NAME, settings, List.of(NAME, NAME), " --system " + NAME);
    InetSocketAddress anyPort = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    try (ConsoleServer server = ConsoleServer.start(anyPort, Map.of("", settings), List.of(pair))) {
      Program browser =
          Program.of(
              "chromium",
              "--headless=new",
              "--no-sandbox",
              "--disable-gpu",
              "--user-data-dir=" + directory.resolve("browser"),
              "--virtual-time-budget=4000",
              "--dump-dom",
              "http://127.0.0.1:" + server.address().getPort() + "/");
      String page = browser.run().out();
      assertTrue(page.contains("&lt;img src=x onerror=document.title='run'&gt;: "), page);
      assertFalse(page.contains("<img"), page);
      assertFalse(page.contains("<title>run"), page);
    }
  }
}
