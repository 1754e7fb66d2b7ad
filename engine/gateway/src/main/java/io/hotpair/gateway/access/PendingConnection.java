package io.hotpair.gateway.access;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ProtocolException;
import java.nio.channels.ByteChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/** An accepted connection whose login has not been authenticated yet. */
final class PendingConnection<L extends Login> implements AutoCloseable {
  /** This time runs from the accept, so a peer cannot extend it by trickling bytes. */
  static final long LOGIN_TIMEOUT_S = 10;

  /** Slows down guessing, and hides which part of the credentials was wrong. */
  static final long REFUSAL_DELAY_NS = TimeUnit.SECONDS.toNanos(1);

  private final ByteChannel channel;
  private final SelectionKey key;
  private final InetAddress from;
  private final LoginReader<L> reader;
  private final long deadlineNs;

  /** Null until the login has arrived. */
  private @Nullable Accepted<L> accepted;

  private CompletableFuture<Boolean> check = new CompletableFuture<>();
  private @Nullable Access checkedWith;
  private String failure = "";
  private long loginNs;
  private boolean hasSentBytes;
  private boolean isHealthCheck;

  PendingConnection(ByteChannel channel, SelectionKey key, LoginReader<L> reader, long nowNs) {
    this.channel = channel;
    this.key = key;
    this.reader = reader;
    from = ((SocketChannel) key.channel()).socket().getInetAddress();
    deadlineNs = nowNs + TimeUnit.SECONDS.toNanos(LOGIN_TIMEOUT_S);
  }

  /**
   * Advances the TLS handshake, the login and its password check.
   *
   * @param access the access in force. The check starts again whenever it changes.
   * @param isCurrent whether that access includes all changes from before {@link #loginNs}. A
   *     refusal waits for this, so that a new password works at once.
   * @return null until the connection is authenticated.
   * @throws IOException if the connection must be closed, with the reason.
   */
  @Nullable Accepted<L> poll(
      Access access, boolean isCurrent, PasswordChecker passwords, long nowNs) throws IOException {
    if (accepted == null) {
      L login = readLogin();
      if (login == null) {
        if (nowNs - deadlineNs > 0) {
          throw new IOException("it sent no login within " + LOGIN_TIMEOUT_S + " s");
        }
        return null;
      }
      key.cancel();
      accepted = new Accepted<>(channel, (SocketChannel) key.channel(), login);
      loginNs = nowNs;
    }
    if (!access.equals(checkedWith)) {
      check.cancel(false);
      checkedWith = access;
      check = startCheck(accepted.login(), access, passwords);
    }
    if (!check.isDone()) {
      return null;
    }
    if (hasPassed()) {
      return accepted;
    }
    if (nowNs - loginNs < REFUSAL_DELAY_NS || (!isCurrent && nowNs - deadlineNs < 0)) {
      return null;
    }
    accepted.refuse(accepted.login().refusal());
    throw new IOException(failure);
  }

  private @Nullable L readLogin() throws IOException {
    try {
      hasSentBytes =
          hasSentBytes || ((SocketChannel) key.channel()).socket().getInputStream().available() > 0;
      return reader.read(channel);
    } catch (IOException e) {
      // The first bytes may have arrived between the two calls.
      isHealthCheck =
          !(hasSentBytes || e instanceof ProtocolException || e instanceof SSLException);
      throw e;
    }
  }

  /** Returns whether the peer has left without sending a byte, as a load balancer's check does. */
  boolean isHealthCheck() {
    return isHealthCheck;
  }

  private CompletableFuture<Boolean> startCheck(L login, Access access, PasswordChecker passwords)
      throws IOException {
    if (!login.isKnown()) {
      failure = "no such user is configured";
      return CompletableFuture.completedFuture(false);
    }
    if (channel instanceof EncryptedChannel encrypted) {
      String refusal = Objects.requireNonNull(access.tls()).refusal(encrypted.session());
      if (refusal != null) {
        failure = refusal;
        return CompletableFuture.completedFuture(false);
      }
      if (!encrypted.mayLogInAs(login.user())) {
        failure = "the common name (CN) of its certificate is not its user name";
        return CompletableFuture.completedFuture(false);
      }
    }
    failure = "Username or Password is wrong";
    return access.passwords() == null
        ? CompletableFuture.completedFuture(true)
        : passwords.submit(from, login);
  }

  private boolean hasPassed() throws IOException {
    try {
      return check.join();
    } catch (CompletionException e) {
      throw new IOException("passwords cannot be checked: " + e.getCause().getMessage(), e);
    }
  }

  InetAddress from() {
    return from;
  }

  /** Returns when the login arrived. */
  long loginNs() {
    return loginNs;
  }

  boolean hasLogin() {
    return accepted != null;
  }

  @Override
  public String toString() {
    return accepted == null ? "a client" : accepted.login().name();
  }

  @Override
  public void close() {
    check.cancel(false);
    CloseHelper.quietCloseAll(channel, key.channel());
  }
}
