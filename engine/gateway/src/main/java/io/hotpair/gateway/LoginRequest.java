package io.hotpair.gateway;

import io.hotpair.gateway.access.Login;
import java.net.ProtocolException;
import java.util.Locale;
import java.util.Set;

/**
 * A Login Request. The protocol ignores the case of users and passwords, so both are in upper case.
 *
 * @param session a history token, or empty to start without one
 * @param next the number of the first message to send, or 0 for the next new message
 */
record LoginRequest(
    String user, String password, String session, long next, Mode mode, boolean isKnown)
    implements Login {
  enum Mode {
    /** SoupBinTCP's own login. */
    ORDINARY,
    /** A process's first exclusive login, which invalidates the tokens of earlier processes. */
    TAKEOVER,
    /** A later exclusive login of the same process. */
    RESUME;

    boolean isExclusive() {
      return this != ORDINARY;
    }
  }

  static final int LENGTH =
      Soup.USER_LENGTH + Soup.PASSWORD_LENGTH + HistoryToken.LENGTH + Soup.NUMBER_LENGTH;

  /** Parses a payload. Later versions of the protocol append fields, which are ignored. */
  static LoginRequest parse(byte type, String payload, Set<String> users) throws ProtocolException {
    if (payload.length() < LENGTH) {
      throw new ProtocolException(
          "its Login Request has " + payload.length() + " bytes instead of " + LENGTH);
    }
    int sessionStart = Soup.USER_LENGTH + Soup.PASSWORD_LENGTH;
    int numberStart = sessionStart + HistoryToken.LENGTH;
    String user = payload.substring(0, Soup.USER_LENGTH).trim().toUpperCase(Locale.ROOT);
    String number = payload.substring(numberStart, LENGTH).trim();
    if (!number.matches("0*[0-9]{0,18}")) {
      throw new ProtocolException(
          "its requested sequence number is not a number of 1 to 18 digits");
    }
    return new LoginRequest(
        user,
        payload.substring(Soup.USER_LENGTH, sessionStart).trim().toUpperCase(Locale.ROOT),
        payload.substring(sessionStart, numberStart).trim(),
        number.isEmpty() ? 0 : Long.parseLong(number),
        type == Soup.LOGIN_REQUEST ? Mode.ORDINARY : exclusiveMode(payload),
        users.contains(user));
  }

  private static Mode exclusiveMode(String payload) throws ProtocolException {
    if (payload.startsWith("T", LENGTH)) {
      return Mode.TAKEOVER;
    }
    if (payload.startsWith("R", LENGTH)) {
      return Mode.RESUME;
    }
    throw new ProtocolException(
        "its Exclusive Login Request does not have T or R after the number");
  }

  @Override
  public String name() {
    return user;
  }

  @Override
  public String realm() {
    return GatewayPasswords.REALM;
  }

  @Override
  public byte[] refusal() {
    return Soup.packet(Soup.LOGIN_REJECTED, Character.toString(Soup.NOT_AUTHORIZED));
  }

  /** Omits the password. */
  @Override
  public String toString() {
    return user;
  }
}
