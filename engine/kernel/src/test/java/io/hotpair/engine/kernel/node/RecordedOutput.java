package io.hotpair.engine.kernel.node;

import java.util.ArrayList;
import java.util.List;

/** Records the actions that the protocol asks a node to take. */
public final class RecordedOutput {
  public static final long WINDOW = 10;

  public final List<String> said = new ArrayList<>();
  public boolean hasRoom = true;

  public String last() {
    return said.isEmpty() ? "" : said.get(said.size() - 1);
  }

  public boolean hasSaid(String beginning) {
    return said.stream().anyMatch(line -> line.startsWith(beginning));
  }

  /** Records a request to sequence something. Returns whether the ring has room. */
  boolean sequence(String what) {
    said.add(what);
    return hasRoom;
  }

  /** Records a catch-up request. Returns the last sequence requested. */
  public long requestRecords(long fromSequence) {
    said.add("catchUp? " + fromSequence);
    return fromSequence + WINDOW - 1;
  }
}
