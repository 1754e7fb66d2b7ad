package io.hotpair.gateway;

/** Refuses a client's packet. The connection ends after the answers to its earlier operations. */
final class RefusedException extends Exception {
  private final transient Ending ending;

  RefusedException(Ending.Code code, String text) {
    super(text);
    ending = new Ending(code, text);
  }

  Ending ending() {
    return ending;
  }
}
