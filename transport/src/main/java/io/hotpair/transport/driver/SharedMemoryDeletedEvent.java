package io.hotpair.transport.driver;

import io.aeron.exceptions.AeronEvent;
import java.nio.file.Path;

/** Reports that something has deleted the files of a running media driver. */
public final class SharedMemoryDeletedEvent extends AeronEvent {
  private static final long serialVersionUID = 1L;

  private final String text;

  SharedMemoryDeletedEvent(Path directory) {
    super(directory.toString());
    text =
        "The media driver's files in "
            + directory
            + " were deleted. This process restores them, and keeps serving. Stop what deletes them:"
            + " set RemoveIPC=no in logind.conf, and exempt them from cleaners.";
  }

  /** Returns the message without Aeron's category prefix. */
  @Override
  public String getMessage() {
    return text;
  }
}
