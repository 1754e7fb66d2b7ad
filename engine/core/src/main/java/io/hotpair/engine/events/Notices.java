package io.hotpair.engine.events;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

/**
 * The conditions that currently need an operator's attention. An event records that something
 * happened; a notice lasts from {@code raise} to {@code clear}:
 *
 * <pre>{@code
 * log.notices().raise(NoticeCode.DISK_LOW, "disk", "Only 12 MiB are free. Intake is paused. ...");
 * log.notices().clear("disk");
 * }</pre>
 *
 * <p>The text gives the state, its impact, and the action to take. Listeners receive a notice once,
 * however often it is raised. They receive it again if it was cleared or if its text changes, so
 * leave out values that keep changing, such as a count. If a notice concerns one node or file, its
 * key names that node or file, as in {@code node.1}.
 *
 * <p>The commands print each notice on standard error, and {@code hotpair status} lists the current
 * ones. An embedded replica writes them to its event log and passes them to its listeners. Any
 * thread may raise and clear notices. Both calls allocate, but never wait for a disk or a listener.
 */
public final class Notices {
  /**
   * A grace period for conditions that occur during every normal start or restart. Pass it as
   * {@code lastingNs}, so that a condition that clears within this time is not published.
   */
  public static final long SETTLING_NS = TimeUnit.SECONDS.toNanos(5);

  /**
   * How long a {@link #report(String, String) reported} incident stays listed after its last
   * report.
   */
  private static final long INCIDENT_NS = TimeUnit.MINUTES.toNanos(1);

  private final Map<String, Condition> conditions = new LinkedHashMap<>();
  private final List<Notice> ended = new ArrayList<>();
  private final List<NoticeListener> listeners = new CopyOnWriteArrayList<>();
  private final Runnable onChange;

  private static final class Condition {
    private final Notice notice;
    private final long dueNs;
    private boolean isPublished;
    private boolean isIncident;
    private long expiresNs;

    private Condition(Notice notice, long dueNs) {
      this.notice = notice;
      this.dueNs = dueNs;
    }
  }

  /** Creates an instance with no notices and no listeners. */
  public Notices() {
    this(() -> {});
  }

  /** {@code onChange} runs whenever {@link #tell} gets something new to publish. */
  Notices(Runnable onChange) {
    this.onChange = onChange;
  }

  /** Adds a listener, which receives all notices that are published from now on. */
  public void listen(NoticeListener listener) {
    listeners.add(listener);
  }

  /**
   * Raises a notice with a code. Does nothing if the same notice is already raised.
   *
   * @param code the kind of condition; it is put in front of the text.
   * @param key identifies the condition for {@link #clear}.
   * @param text the state, its impact, and the action to take.
   */
  public void raise(NoticeCode code, String key, String text) {
    raise(code, key, text, 0);
  }

  /**
   * Raises a notice with a code, and publishes it only if the condition lasts.
   *
   * @param code the kind of condition; it is put in front of the text.
   * @param key identifies the condition for {@link #clear}.
   * @param text the state, its impact, and the action to take.
   * @param lastingNs how long the condition must last, such as {@link #SETTLING_NS}.
   */
  public void raise(NoticeCode code, String key, String text, long lastingNs) {
    raise(key, code.message(text), lastingNs);
  }

  /**
   * Raises a notice. Does nothing if a notice with the same key and text is already raised.
   *
   * @param key identifies the condition for {@link #clear}.
   * @param text the state, its impact, and the action to take.
   */
  public void raise(String key, String text) {
    raise(key, text, 0);
  }

  /**
   * Raises a notice, and publishes it only if the condition lasts.
   *
   * @param key identifies the condition for {@link #clear}.
   * @param text the state, its impact, and the action to take.
   * @param lastingNs how long the condition must last, such as {@link #SETTLING_NS}.
   */
  public synchronized void raise(String key, String text, long lastingNs) {
    Notice notice = new Notice(key, inOneLine(text));
    Condition condition = conditions.get(key);
    if (condition == null || !condition.notice.equals(notice)) {
      conditions.put(key, new Condition(notice, System.nanoTime() + lastingNs));
      onChange.run();
    }
  }

  private static String inOneLine(String text) {
    boolean hasLineBreak = text.indexOf('\n') >= 0 || text.indexOf('\r') >= 0;
    return hasLineBreak ? text.replaceAll("\\s*[\\r\\n]+\\s*", " ") : text;
  }

  /**
   * Raises a notice about an incident that has no observable end, such as an exception. The notice
   * clears itself one minute after the last report. Until then it keeps its first text, so that a
   * repeating incident does not flood the listeners.
   *
   * @param key identifies the incident.
   * @param text what happened, its impact, and the remedy.
   * @return true if the notice is new, false if it was only extended.
   */
  public synchronized boolean report(String key, String text) {
    boolean isNew = !conditions.containsKey(key);
    if (isNew) {
      raise(key, text);
    }
    Condition condition = conditions.get(key);
    condition.isIncident = true;
    condition.expiresNs = System.nanoTime() + INCIDENT_NS;
    return isNew;
  }

  /**
   * Reports an incident with a code; see {@link #report(String, String)}.
   *
   * @param code the kind of incident; it is put in front of the text.
   * @param key identifies the incident.
   * @param text what happened, its impact, and the action to take.
   * @return true if the notice is new, false if it was only extended.
   */
  public boolean report(NoticeCode code, String key, String text) {
    return report(key, code.message(text));
  }

  /** Clears the notice with this key. Does nothing if there is no such notice. */
  public synchronized void clear(String key) {
    Condition condition = conditions.remove(key);
    if (condition != null && condition.isPublished) {
      ended.add(condition.notice);
      onChange.run();
    }
  }

  /** Returns the notices that have been published and not yet cleared, oldest first. */
  public synchronized List<Notice> current() {
    return conditions.values().stream()
        .filter(condition -> condition.isPublished)
        .map(condition -> condition.notice)
        .toList();
  }

  /**
   * Publishes newly raised and cleared notices to the listeners. The event log calls this method
   * periodically.
   *
   * @param nowNs the current value of {@link System#nanoTime()}.
   */
  public void tell(long nowNs) {
    List<Notice> over = List.of();
    List<Notice> begun = List.of();
    synchronized (this) {
      if (!conditions.isEmpty()) {
        clearExpired(nowNs);
      }
      if (!ended.isEmpty()) {
        over = List.copyOf(ended);
        ended.clear();
      }
      if (!conditions.isEmpty()) {
        begun = takeDue(nowNs);
      }
    }
    over.forEach(notice -> publish(notice, true));
    begun.forEach(notice -> publish(notice, false));
  }

  private void publish(Notice notice, boolean isOver) {
    for (NoticeListener listener : listeners) {
      try {
        listener.onNotice(notice, isOver);
      } catch (Throwable e) {
        report(
            NoticeCode.CALLBACK_FAILED,
            "callback.noticeListener",
            "A NoticeListener threw "
                + e
                + ". It may have missed notices, which are still in the event log. The"
                + " process keeps running. Fix the listener.");
      }
    }
  }

  private void clearExpired(long nowNs) {
    for (Iterator<Condition> each = conditions.values().iterator(); each.hasNext(); ) {
      Condition condition = each.next();
      if (condition.isIncident && condition.isPublished && nowNs - condition.expiresNs >= 0) {
        each.remove();
        ended.add(condition.notice);
      }
    }
  }

  private List<Notice> takeDue(long nowNs) {
    List<Notice> due = new ArrayList<>();
    for (Condition condition : conditions.values()) {
      if (!condition.isPublished && nowNs - condition.dueNs >= 0) {
        condition.isPublished = true;
        due.add(condition.notice);
      }
    }
    return due;
  }
}
