package io.hotpair.journal.disk;

import java.util.Locale;

/**
 * An error of the operating system. Java reports only the C library's text for it, which is in the
 * language of the process's locale, so the C library is asked for the same text.
 */
public enum SystemError {
  NO_SUCH_FILE(2, "no such file"),
  TOO_MANY_FILES(24, "too many open files"),
  FILE_TOO_LARGE(27, "file too large"),
  NO_SPACE(28, "no space left"),
  QUOTA_EXCEEDED(122, "quota exceeded");

  private final int errno;

  /** Covers a process that cannot load JNA, which it cannot without a free file descriptor. */
  private final String english;

  SystemError(int errno, String english) {
    this.errno = errno;
    this.english = english;
  }

  /** Returns whether an error's message reports this error. */
  public boolean isIn(String message) {
    try {
      return message.toLowerCase(Locale.ROOT).contains(english)
          || message.contains(NativeFile.textOf(errno));
    } catch (LinkageError e) {
      return false;
    }
  }
}
