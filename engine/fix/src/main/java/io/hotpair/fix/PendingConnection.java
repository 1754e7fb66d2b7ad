package io.hotpair.fix;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ProtocolException;
import java.nio.channels.ByteChannel;
import java.nio.channels.SelectionKey;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.agrona.CloseHelper;

/** An accepted connection whose Logon has not been authenticated yet. */
final class PendingConnection implements AutoCloseable {
  /**
   * The time allowed for the Logon. It runs from the accept, so a peer cannot extend it by
   * trickling bytes.
   */
  static final long LOGON_TIMEOUT_S = 10;

  private static final Pattern PRINTABLE = Pattern.compile("[\\w .:/@-]{0,64}");

  /**
   * An authenticated connection, to be handed over to the gateway's thread.
   *
   * @param frames the buffer that holds any bytes received after the Logon
   */
  record Authenticated(ByteChannel channel, FixFrames frames, LogonRequest logon) {}

  private final ByteChannel channel;
  private final SelectionKey key;
  private final InetAddress from;
  private final long deadlineNs;
  private final FixFrames frames = new FixFrames();

  /** Null until a Logon for a configured session has arrived, as is {@link #passwordCheck}. */
  private LogonRequest logon;

  private CompletableFuture<Boolean> passwordCheck;

  PendingConnection(ByteChannel channel, SelectionKey key, InetAddress from, long nowNs) {
    this.channel = channel;
    this.key = key;
    this.from = from;
    deadlineNs = nowNs + TimeUnit.SECONDS.toNanos(LOGON_TIMEOUT_S);
  }

  /**
   * Advances the TLS handshake, the Logon and its password check.
   *
   * @param passwords null if no password is required.
   * @return null until the connection is authenticated.
   * @throws IOException if the connection must be closed, with the reason.
   */
  Authenticated poll(GatewayOptions options, PasswordChecker passwords, long nowNs)
      throws IOException {
    if (logon == null) {
      if (!hasFirstMessage(nowNs)) {
        return null;
      }
      logon = parseLogon(options);
      key.cancel();
      passwordCheck =
          passwords == null
              ? CompletableFuture.completedFuture(true)
              : passwords.submit(from, logon);
    }
    if (!passwordCheck.isDone()) {
      return null;
    }
    try {
      if (!passwordCheck.join()) {
        throw new IOException("Username or Password is wrong");
      }
    } catch (CompletionException e) {
      throw new IOException("passwords cannot be checked: " + e.getCause().getMessage(), e);
    }
    return new Authenticated(channel, frames, logon);
  }

  private boolean hasFirstMessage(long nowNs) throws IOException {
    for (int count = frames.read(channel); count != 0; count = frames.read(channel)) {
      if (count < 0) {
        throw new IOException("it closed the connection before its Logon");
      }
      boolean isComplete = frames.hasNext();
      if (frames.hasSkippedBytes()) {
        throw new ProtocolException(
            "its first bytes are not a FIX 4.4 message; check its BeginString, BodyLength and"
                + " CheckSum, and that both sides or neither use TLS");
      }
      if (isComplete) {
        return true;
      }
    }
    if (nowNs - deadlineNs > 0) {
      throw new IOException("it sent no Logon within " + LOGON_TIMEOUT_S + " s");
    }
    return false;
  }

  private LogonRequest parseLogon(GatewayOptions options) throws ProtocolException {
    LogonRequest parsed = LogonRequest.parse(frames.buffer(), frames.offset(), frames.length());
    frames.take();
    String compId = parsed.compId();
    if (!parsed.targetCompId().equals(options.compId())
        || !(options.sessions().contains(compId) || options.dropCopies().contains(compId))) {
      throw new ProtocolException(
          "SenderCompID "
              + printable(compId)
              + " to "
              + printable(parsed.targetCompId())
              + " is not a configured session (fix.sessions, fix.drop.copies, fix.comp.id)");
    }
    return parsed;
  }

  /**
   * Truncates an unknown CompID for logging. It may hold control characters or, if a delimiter is
   * missing, a password.
   */
  private static String printable(String compId) {
    Matcher start = PRINTABLE.matcher(compId);
    return start.lookingAt() && start.end() < compId.length() ? start.group() + "..." : compId;
  }

  InetAddress from() {
    return from;
  }

  boolean hasLogon() {
    return logon != null;
  }

  @Override
  public String toString() {
    return logon == null ? "a counterparty" : logon.compId();
  }

  @Override
  public void close() {
    if (passwordCheck != null) {
      passwordCheck.cancel(false);
    }
    CloseHelper.quietCloseAll(channel, key.channel());
  }
}
