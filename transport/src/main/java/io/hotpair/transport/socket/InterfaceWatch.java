package io.hotpair.transport.socket;

import io.aeron.driver.MediaDriver;
import io.aeron.driver.media.ControlTransportPoller;
import io.aeron.driver.media.DataTransportPoller;
import io.hotpair.transport.TransportException;
import io.hotpair.transport.channel.SocketsReopenedEvent;
import io.hotpair.transport.task.BackgroundTask;
import io.hotpair.transport.task.TaskFailedEvent;
import java.lang.reflect.Method;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.agrona.ErrorHandler;
import org.jspecify.annotations.Nullable;

/**
 * Opens a driver's multicast sockets again after their interface was recreated, or got another
 * address in its subnet (N6). A background thread looks at the interfaces, and the threads that use
 * the sockets replace them. Thread-safe.
 */
public final class InterfaceWatch implements AutoCloseable {
  private static final long INTERVAL_MS = 500;
  private static final String NAME = "hotpair-interfaces";

  /** The sockets of the driver's sender, or those of its receiver. */
  public final class Side {
    private final List<GroupSocket> sockets = new CopyOnWriteArrayList<>();
    private volatile boolean isDue;

    void add(GroupSocket socket) {
      if (!socket.address().isLoopbackAddress()) {
        sockets.add(socket);
        start();
      }
    }

    void remove(@Nullable GroupSocket socket) {
      sockets.remove(socket);
    }

    /** Call this on the side's thread, between two of its duty cycles. Returns the work count. */
    public int poll() {
      if (!isDue) {
        return 0;
      }
      isDue = false;
      for (GroupSocket socket : sockets) {
        NetworkInterface device = socket.reopen();
        if (device != null && isNews.getAndSet(false)) {
          report(device, socket.address());
        }
      }
      return 1;
    }
  }

  private final Side senders = new Side();
  private final Side receivers = new Side();
  private final AtomicBoolean isStarted = new AtomicBoolean();

  /** Makes one report cover all sockets. */
  private final AtomicBoolean isNews = new AtomicBoolean();

  private final ErrorHandler events;
  private final ScheduledThreadPoolExecutor executor =
      new ScheduledThreadPoolExecutor(
          1, InterfaceWatch::newThread, new ThreadPoolExecutor.DiscardPolicy());

  public InterfaceWatch(ErrorHandler events) {
    this.events = events;
  }

  private static Thread newThread(Runnable work) {
    Thread thread = new Thread(work, NAME);
    thread.setDaemon(true);
    return thread;
  }

  public Side senders() {
    return senders;
  }

  public Side receivers() {
    return receivers;
  }

  private void start() {
    if (!isStarted.getAndSet(true)) {
      Runnable task = BackgroundTask.retried(this::look, TaskFailedEvent.reportTo(events, NAME));
      var unused =
          executor.scheduleWithFixedDelay(task, INTERVAL_MS, INTERVAL_MS, TimeUnit.MILLISECONDS);
    }
  }

  private void look() {
    Map<InetAddress, Optional<NetworkInterface>> found = new HashMap<>();
    boolean areSendersDue = look(senders, found);
    boolean areReceiversDue = look(receivers, found);
    isNews.set(areSendersDue || areReceiversDue);
    senders.isDue = areSendersDue;
    receivers.isDue = areReceiversDue;
  }

  private static boolean look(Side side, Map<InetAddress, Optional<NetworkInterface>> found) {
    boolean isDue = false;
    for (GroupSocket socket : side.sockets) {
      isDue |=
          socket.onFound(found.computeIfAbsent(socket.address(), own -> socket.findInterface()));
    }
    return isDue;
  }

  /** Avoids concatenation, whose first use would delay heartbeats. */
  private void report(NetworkInterface device, InetAddress address) {
    events.onError(
        new SocketsReopenedEvent(
            "The interface {name} was recreated, or has a new address. This process has opened its multicast sockets again, on {address}."
                .replace("{name}", device.getName())
                .replace("{address}", address.getHostAddress())));
  }

  static DataTransportPoller receiversPoller(MediaDriver.Context driver) {
    return (DataTransportPoller) get(driver, "dataTransportPoller");
  }

  static ControlTransportPoller sendersPoller(MediaDriver.Context driver) {
    return (ControlTransportPoller) get(driver, "controlTransportPoller");
  }

  /** Aeron has no API to replace a socket. {@code SupportedLibraries} fixes its version. */
  private static Object get(MediaDriver.Context driver, String name) {
    try {
      Method getter = MediaDriver.Context.class.getDeclaredMethod(name);
      getter.setAccessible(true);
      return getter.invoke(driver);
    } catch (ReflectiveOperationException e) {
      throw new TransportException("this version of Aeron is not supported: " + e, e);
    }
  }

  @Override
  public void close() {
    executor.shutdownNow();
  }
}
