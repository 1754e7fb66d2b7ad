package io.hotpair.engine.process.loading;

import static io.hotpair.testing.TextAssertions.assertContains;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.ILoggerFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.helpers.NOPLogger;
import org.slf4j.helpers.NOP_FallbackServiceProvider;
import org.slf4j.spi.SLF4JServiceProvider;

/** Tests where the SLF4J log of a service in the user's jars goes. */
class ServiceLogTest {
  @TempDir private Path directory;

  /** A service that logs when it is created. */
  public static final class Logging extends Idle {
    public Logging() {
      Logger log = LoggerFactory.getLogger("limits");
      log.info("all is well");
      log.warn("{} is near", "the limit");
      log.error("breached by {}", 7, new IllegalStateException("too much"));
      new Installed().log(log);
    }
  }

  /** Stands for Chronicle, which is loaded from Hotpair's class path. */
  public static final class Installed {
    public void log(Logger ofService) {
      ofService.debug("a logger can cross the boundary");
      LoggerFactory.getLogger("net.openhft").warn("chatter");
    }
  }

  /** A backend that prints the name of each logger that it provides. */
  public static final class Backend extends NOP_FallbackServiceProvider {
    @Override
    public ILoggerFactory getLoggerFactory() {
      return name -> {
        System.err.println("the backend provides " + name);
        return NOPLogger.NOP_LOGGER;
      };
    }
  }

  /** Creates the service from a directory that has these classes, and returns standard error. */
  private String errorsWith(String otherJars, Class<?>... classes) throws IOException {
    for (Class<?> type : classes) {
      String name = type.getName().replace('.', '/') + ".class";
      Files.createDirectories(directory.resolve(name).getParent());
      try (InputStream in = type.getClassLoader().getResourceAsStream(name)) {
        Files.copy(in, directory.resolve(name));
      }
    }
    PrintStream original = System.err;
    var errors = new ByteArrayOutputStream();
    System.setErr(new PrintStream(errors, true, UTF_8));
    try {
      ServiceKind.inJars(Logging.class.getName(), directory + ":" + otherJars).newService();
    } finally {
      System.setErr(original);
    }
    return errors.toString(UTF_8);
  }

  @Test
  void shouldUseTheBackendInTheUsersJarsForTheServiceOnly() throws IOException {
    Path names = ServiceJar.naming(directory, SLF4JServiceProvider.class, Backend.class.getName());
    assertEquals(
        "the backend provides limits\n",
        errorsWith(names.toString(), Idle.class, Logging.class, Backend.class));
  }

  @Test
  void shouldPrintWarningsAndErrorsWithoutABackend() throws IOException {
    String errors = errorsWith("", Idle.class, Logging.class);
    assertContains(
        errors,
        "Z WARN limits: the limit is near\n",
        "Z ERROR limits: breached by 7\njava.lang.IllegalStateException: too much\n");
    assertFalse(errors.matches("(?s).*(all is well|chatter|SLF4J).*"), errors);
  }
}
