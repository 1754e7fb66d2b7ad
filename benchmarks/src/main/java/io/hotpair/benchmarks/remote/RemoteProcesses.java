package io.hotpair.benchmarks.remote;

import io.hotpair.engine.lab.harness.ChildProcess;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** The processes that run on other hosts. Thread-safe. */
final class RemoteProcesses {
  private final Calls calls;
  private final AtomicLong ids = new AtomicLong();
  private final Map<Long, RemoteProcess> running = new ConcurrentHashMap<>();

  RemoteProcesses(Calls calls) {
    this.calls = calls;
  }

  /** Starts a process, whose output is appended to a local file when it exits. */
  ChildProcess start(String name, List<String> command, Map<String, String> files, Path output) {
    RemoteProcess process = new RemoteProcess(ids.incrementAndGet(), Role.of(name), output);
    process.child = ChildProcess.of(name, process, output);
    running.put(process.id, process);
    String there = RemoteHosts.there(output).toString();
    calls.call(process.role, new Request.Start(process.id, command, files, there));
    return process.child;
  }

  /** Returns when the signal has been sent. Does nothing if the process has exited. */
  void signal(ChildProcess child, Request.Signal signal) {
    find(child).ifPresent(process -> process.signal(signal));
  }

  /** Returns 0 if the process has exited. */
  long cpuMs(ChildProcess child, String thread, Runnable poll) {
    return find(child)
        .map(process ->
            calls.call(process.role, new Request.CpuMs(process.id, thread), Long.class, poll))
        .orElse(0L);
  }

  private Optional<RemoteProcess> find(ChildProcess child) {
    return running.values().stream().filter(process -> child.equals(process.child)).findAny();
  }

  void onExited(Message.Exited exited) {
    RemoteProcess process = running.remove(exited.process());
    RemoteHosts.append(process.output, exited.output());
    process.exitCode = exited.code();
    process.end.countDown();
  }

  /** Has no {@link #pid}, so that nothing can mistake a local process for it. */
  private final class RemoteProcess extends Process {
    private final long id;
    private final Role role;
    private final Path output;
    private final CountDownLatch end = new CountDownLatch(1);
    private @Nullable ChildProcess child;
    private int exitCode;

    RemoteProcess(long id, Role role, Path output) {
      this.id = id;
      this.role = role;
      this.output = output;
    }

    void signal(Request.Signal signal) {
      if (isAlive()) {
        calls.call(role, new Request.Send(id, signal));
      }
    }

    @Override
    public void destroy() {
      signal(Request.Signal.TERM);
    }

    @Override
    public Process destroyForcibly() {
      signal(Request.Signal.KILL);
      return this;
    }

    @Override
    public boolean isAlive() {
      return end.getCount() > 0;
    }

    @Override
    public int waitFor() throws InterruptedException {
      end.await();
      return exitCode;
    }

    @Override
    public boolean waitFor(long timeout, TimeUnit unit) throws InterruptedException {
      return end.await(timeout, unit);
    }

    @Override
    public int exitValue() {
      if (isAlive()) {
        throw new IllegalThreadStateException("the process has not exited");
      }
      return exitCode;
    }

    @Override
    public OutputStream getOutputStream() {
      return OutputStream.nullOutputStream();
    }

    @Override
    public InputStream getInputStream() {
      return InputStream.nullInputStream();
    }

    @Override
    public InputStream getErrorStream() {
      return InputStream.nullInputStream();
    }
  }
}
