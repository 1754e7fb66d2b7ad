package io.hotpair.fix;

import io.hotpair.gateway.access.Login;
import io.hotpair.gateway.access.LoginReader;
import java.io.IOException;
import java.net.ProtocolException;
import java.nio.channels.ByteChannel;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads the Logon that opens a connection, and refuses a session that is not configured. */
final class LogonReader implements LoginReader<LogonReader.Logon> {
  private static final Pattern PRINTABLE = Pattern.compile("[\\w .:/@-]{0,64}");

  /**
   * A connection's Logon.
   *
   * @param frames the buffer that holds any bytes received after the Logon
   */
  record Logon(LogonRequest request, FixFrames frames) implements Login {
    @Override
    public String name() {
      return request.compId();
    }

    @Override
    public String realm() {
      return request.compId();
    }

    @Override
    public String user() {
      return request.username();
    }

    @Override
    public String password() {
      return request.password();
    }
  }

  private final GatewayOptions options;
  private final FixFrames frames = new FixFrames();

  LogonReader(GatewayOptions options) {
    this.options = options;
  }

  @Override
  public @Nullable Logon read(ByteChannel channel) throws IOException {
    for (int count = frames.read(channel); count != 0; count = frames.read(channel)) {
      if (count < 0) {
        throw new IOException("it closed the connection before its Logon");
      }
      boolean isComplete = frames.hasNext();
      if (frames.hasSkippedBytes() || (isComplete && !frames.isFix44())) {
        throw new ProtocolException(
            "its first bytes are not a FIX 4.4 message; check its BeginString, BodyLength and"
                + " CheckSum, and that both sides or neither use TLS");
      }
      if (isComplete && frames.isCut()) {
        throw new ProtocolException("its Logon's BodyLength is above " + FixFrames.MAX_BODY_LENGTH);
      }
      if (isComplete) {
        return new Logon(parse(), frames);
      }
    }
    return null;
  }

  private LogonRequest parse() throws ProtocolException {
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
}
