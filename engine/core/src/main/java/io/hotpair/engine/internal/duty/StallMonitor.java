package io.hotpair.engine.internal.duty;

import io.hotpair.engine.events.EventLog;
import io.hotpair.engine.events.Notice;
import io.hotpair.engine.events.NoticeCode;
import io.hotpair.engine.internal.threads.Pulse;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentTerminationException;

/**
 * Reports the threads of a replica that make no progress (S5). The watchdog cannot do this: it
 * compares members with each other, and a deterministic service hangs on all of them. This agent
 * needs its own thread, because any other thread may be the stalled one. It only reports, and
 * allocates only when a stall begins or ends.
 *
 * <p>Time is counted in this agent's own cycles. A pause of the whole process, such as a garbage
 * collection, therefore counts as one cycle.
 */
public final class StallMonitor implements Agent {
  /** The sleep between two cycles. */
  public static final long IDLE_NS = TimeUnit.MILLISECONDS.toNanos(100);

  /** No client waits for a background task, and one of its steps may allocate a whole state. */
  private static final int TASK_TIMEOUT_FACTOR = 12;

  private static final int CALLERS_IN_NOTICE = 3;
  private static final int FRAMES_IN_EVENT = 64;

  private static final String OF_DUTY =
      "This node answers nothing. Unless another node serves, clients wait.";

  /** The work that runs the application's code. */
  public enum Job {
    SEQUENCING(NoticeCode.NODE_STALLED, OF_DUTY),
    /** Includes the sequencing if one thread does both. */
    APPLYING(NoticeCode.NODE_STALLED, OF_DUTY),
    SNAPSHOTS(
        NoticeCode.TASK_STALLED,
        "This node cannot take, send or restore snapshots, and its journal grows."),
    ROLE_LISTENER(NoticeCode.TASK_STALLED, "The RoleListener receives no further changes."),
    NOTICE_LISTENER(NoticeCode.TASK_STALLED, "No listener receives further notices.");

    private final NoticeCode code;
    private final String impact;

    Job(NoticeCode code, String impact) {
      this.code = code;
      this.impact = impact;
    }
  }

  /** Receives the longest reported stall of each kind, or 0 if there is none. */
  public interface Counters {
    void stalls(long ofDutyNs, long ofTaskNs);
  }

  private final List<Watch> watches = new CopyOnWriteArrayList<>();
  private final long timeoutNs;
  private final BooleanSupplier isStopped;
  private final Counters counters;
  private final EventLog log;

  public StallMonitor(long timeoutNs, BooleanSupplier isStopped, Counters counters, EventLog log) {
    this.timeoutNs = timeoutNs;
    this.isStopped = isStopped;
    this.counters = counters;
    this.log = log;
  }

  /** Watches a job whose only sign of progress is its pulse. Thread-safe. */
  public void watch(Job job, Pulse pulse) {
    watch(job, pulse, () -> 0, () -> "");
  }

  /**
   * Watches a job that can also advance between two beats. Thread-safe.
   *
   * @param position any change of this number counts as progress.
   * @param place a phrase that says where the job is, with a leading space, or an empty string.
   */
  public void watch(Job job, Pulse pulse, LongSupplier position, Supplier<String> place) {
    watches.add(new Watch(job, pulse, position, place));
  }

  /**
   * Returns the notices of the current stalls. Unlike the event log, this method has them even if a
   * notice listener hangs. Thread-safe.
   */
  public List<Notice> notices() {
    return watches.stream().map(watch -> watch.notice).filter(Objects::nonNull).toList();
  }

  @Override
  public int doWork() {
    if (isStopped.getAsBoolean()) {
      throw new AgentTerminationException();
    }
    long ofDutyNs = 0;
    long ofTaskNs = 0;
    for (int i = 0; i < watches.size(); i++) {
      Watch watch = watches.get(i);
      if (watch.job.code == NoticeCode.NODE_STALLED) {
        ofDutyNs = Math.max(ofDutyNs, watch.check(timeoutNs));
      } else {
        ofTaskNs = Math.max(ofTaskNs, watch.check(TASK_TIMEOUT_FACTOR * timeoutNs));
      }
    }
    counters.stalls(ofDutyNs, ofTaskNs);
    return 0;
  }

  @Override
  public void onClose() {
    watches.forEach(Watch::clear);
    counters.stalls(0, 0);
  }

  @Override
  public String roleName() {
    return "hotpair-stalls";
  }

  /** Returns the top frame and its callers, without the JDK's frames, which would fill the line. */
  private static String summary(StackTraceElement[] stack) {
    if (stack.length == 0) {
      return "The thread has ended";
    }
    Stream<StackTraceElement> callers =
        Arrays.stream(stack)
            .skip(1)
            .filter(frame -> !frame.getClassName().matches("(java|jdk|sun)\\..*"))
            .limit(CALLERS_IN_NOTICE);
    return Stream.concat(Stream.of(stack[0]), callers)
        .map(StallMonitor::withoutModule)
        .collect(Collectors.joining(", from ", "It is in ", ""));
  }

  private static String withoutModule(StackTraceElement frame) {
    return new StackTraceElement(
            frame.getClassName(), frame.getMethodName(), frame.getFileName(), frame.getLineNumber())
        .toString();
  }

  private final class Watch {
    private final Job job;
    private final Pulse pulse;
    private final LongSupplier position;
    private final Supplier<String> place;
    private long lastPosition;
    private long stalledNs;
    private volatile Notice notice;

    Watch(Job job, Pulse pulse, LongSupplier position, Supplier<String> place) {
      this.job = job;
      this.pulse = pulse;
      this.position = position;
      this.place = place;
    }

    /** Returns the duration of the stall, or 0 if that is below the limit. */
    long check(long limitNs) {
      Thread silent = pulse.probe();
      long reached = position.getAsLong();
      stalledNs = silent == null || reached != lastPosition ? 0 : stalledNs + IDLE_NS;
      lastPosition = reached;
      if (stalledNs < limitNs) {
        clear();
        return 0;
      }
      if (notice == null) {
        raise(silent); // only once, because reading a stack briefly pauses the whole JVM
      }
      return stalledNs;
    }

    private void raise(Thread thread) {
      StackTraceElement[] stack = thread.getStackTrace();
      String text =
          String.format(
              Locale.ROOT,
              "The thread %s has made no progress for at least %.1f s%s. %s. %s The event"
                  + " threadStalled has the stack trace. Fix the cause, and restart this node if"
                  + " the thread does not resume.",
              thread.getName(),
              stalledNs / 1e9,
              place.get(),
              summary(stack),
              job.impact);
      List<String> frames =
          Arrays.stream(stack).limit(FRAMES_IN_EVENT).map(String::valueOf).toList();
      log.event("threadStalled", "thread", thread.getName(), "at", frames);
      notice = new Notice("stall." + job.name().toLowerCase(Locale.ROOT), job.code.message(text));
      log.notices().raise(notice.key(), notice.text());
    }

    void clear() {
      if (notice != null) {
        log.notices().clear(notice.key());
        notice = null;
      }
    }
  }
}
