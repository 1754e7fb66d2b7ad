package io.hotpair.engine.client;

import io.hotpair.engine.internal.client.Connection;
import io.hotpair.engine.internal.host.IdleMode;
import io.hotpair.engine.kernel.client.QueryMode;
import io.hotpair.engine.kernel.client.SeenHistory;
import io.hotpair.engine.kernel.client.SessionConfig;
import io.hotpair.transport.driver.MediaDriverLauncher;
import java.util.concurrent.locks.LockSupport;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.IdleStrategy;

/** A {@link HotpairClient}, with an idle strategy that a new request can interrupt. */
final class NetworkConnection implements Connection {
  private final HotpairClient client;
  private final MediaDriverLauncher driver;
  private final IdleStrategy idle;
  private final boolean isParking;

  NetworkConnection(ClientContext context) {
    IdleMode mode = IdleMode.ofClient(context.settings);
    client = HotpairClient.connect(context);
    driver = client.driver();
    IdleStrategy onSockets = mode == IdleMode.WAIT ? driver.idleStrategy() : null;
    isParking = onSockets == null;
    idle = isParking ? mode.newStrategy() : onSockets;
  }

  @Override
  public int poll() {
    return client.poll();
  }

  @Override
  public boolean isOpen() {
    return client.isOpen();
  }

  @Override
  public long offer(DirectBuffer operation) {
    return client.offer(operation, 0, operation.capacity());
  }

  @Override
  public long query(DirectBuffer query, QueryMode mode) {
    return client.query(query, 0, query.capacity(), mode);
  }

  @Override
  public void cancelQuery(long number) {
    client.cancelQuery(number);
  }

  @Override
  public SessionConfig config() {
    return client.config();
  }

  @Override
  public SeenHistory history() {
    return client.history();
  }

  @Override
  public long firstGeneration() {
    return client.firstGeneration();
  }

  @Override
  public long windowStartNs() {
    return client.windowStartNs();
  }

  @Override
  public long silenceNs() {
    return client.silenceNs();
  }

  @Override
  public String problem() {
    return client.standstill();
  }

  @Override
  public void idle(int workCount) {
    idle.idle(workCount);
  }

  @Override
  public void wake(Thread idler) {
    if (isParking) {
      LockSupport.unpark(idler);
    } else {
      driver.wake();
    }
  }

  @Override
  public void close() {
    client.close();
  }
}
