package io.hotpair.gateway;

import java.util.OptionalLong;

/**
 * Where a login continues.
 *
 * @param token the token of the client's last message, or nothing to skip the history check
 * @param next the number of the first message to send, or 0 for the next new message
 */
record Position(OptionalLong token, long next) {
  static Position of(LoginRequest login) throws RefusedException {
    OptionalLong token = HistoryToken.parse(login.session());
    boolean mayBeBlank = login.mode() != LoginRequest.Mode.RESUME;
    if (token.isEmpty() && !(mayBeBlank && login.session().isEmpty())) {
      throw new RefusedException(
          Ending.Code.PROTOCOL_ERROR,
          (mayBeBlank ? "The session field must be blank, or have" : "The session field must have")
              + " the token of the client's last message.");
    }
    return new Position(token, login.next());
  }
}
