package io.hotpair.engine.operator.commands;

import static io.hotpair.testing.Await.await;
import static io.hotpair.testing.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.process.CommandException;
import io.hotpair.engine.process.server.Lifetime;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import sun.misc.Signal;
import sun.misc.SignalHandler;

class ServerTest {
  @AfterEach
  void giveTheSignalsBack() {
    Signal.handle(new Signal("TERM"), SignalHandler.SIG_DFL);
    Signal.handle(new Signal("INT"), SignalHandler.SIG_DFL);
  }

  @Test
  void shouldReportAgainIfTheFirstReportRunsOutOfMemory() {
    Error full = new OutOfMemoryError("Java heap space");
    StringWriter printed = new StringWriter();
    AtomicBoolean isFull = new AtomicBoolean(true);
    PrintWriter err =
        new PrintWriter(printed) {
          @Override
          public void println(String line) {
            if (isFull.getAndSet(false)) {
              throw full;
            }
            super.println(line);
          }
        };
    List<Server> servers = List.of(new Server("risk", new Lifetime(false).part(), () -> full));

    Exception end = assertThrows(CommandException.class, () -> Server.serveAll(servers, err));

    assertContains(printed.toString(), "hotpair: risk has stopped: out of heap", "raise -Xmx");
    assertContains(end.getMessage(), "risk has stopped");
  }

  @Test
  void shouldReportAFailureThatCannotBeDescribed() {
    Exception failure =
        new Exception() {
          @Override
          public String getMessage() {
            throw new UnsupportedOperationException("no message");
          }
        };
    StringWriter printed = new StringWriter();
    List<Server> servers = List.of(new Server("risk", new Lifetime(false).part(), () -> failure));

    assertThrows(CommandException.class, () -> Server.serveAll(servers, new PrintWriter(printed)));

    assertContains(printed.toString(), "hotpair: risk has stopped: ", "no message");
  }

  @Test
  void shouldKeepTheOthersRunningIfEveryReportRunsOutOfMemory() {
    Error full = new OutOfMemoryError("Java heap space");
    AtomicReference<Thread> reporter = new AtomicReference<>();
    PrintWriter err =
        new PrintWriter(Writer.nullWriter()) {
          @Override
          public void println(String line) {
            reporter.set(Thread.currentThread());
            throw full;
          }
        };
    Thread caller = Thread.currentThread();
    AtomicBoolean hasKeptRunning = new AtomicBoolean();
    Callable<Throwable> healthy =
        () -> {
          await(
              "the failed server's thread is idle",
              () -> reporter.get() != null && reporter.get().getState() == Thread.State.WAITING);
          await(
              "the caller waits for this server",
              () -> LockSupport.getBlocker(caller) instanceof Future<?> end && !end.isDone());
          hasKeptRunning.set(true);
          return null;
        };
    Lifetime process = new Lifetime(false);
    List<Server> servers =
        List.of(
            new Server("failed", process.part(), () -> full),
            new Server("healthy", process.part(), healthy));

    Exception end = assertThrows(IllegalStateException.class, () -> Server.serveAll(servers, err));

    assertTrue(hasKeptRunning.get());
    assertSame(full, end.getCause());
  }
}
