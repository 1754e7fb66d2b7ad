package io.hotpair.docs;

/**
 * A command that appears in the manual.
 *
 * @param line the number of the command's last line
 * @param text the command as it is passed to the shell
 */
record ManualCommand(String page, int line, String text) {
  @Override
  public String toString() {
    return page + ":" + line + ": " + text;
  }
}
