package io.hotpair.engine.replica;

import io.hotpair.engine.events.EventLog;
import io.hotpair.engine.internal.node.OtherHistoryException;
import io.hotpair.engine.internal.snapshot.SnapshotStore;
import io.hotpair.journal.SetAside;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/**
 * Has a node that followed another history than its primary's begin anew when it is launched next,
 * and keeps what it had: it may be all that is left of what clients were answered.
 */
final class HistoryKeeper implements Consumer<Throwable> {
  private final Path directory;
  private final EventLog log;
  private final Consumer<Throwable> failureHandler;

  HistoryKeeper(Path directory, EventLog log, Consumer<Throwable> failureHandler) {
    this.directory = directory;
    this.log = log;
    this.failureHandler = failureHandler;
  }

  /** The replica cannot carry on; whoever launched it hears of it afterwards. */
  @Override
  public void accept(Throwable failure) {
    if (failure instanceof OtherHistoryException other) {
      Path kept = SetAside.order(directory, List.of(SnapshotStore.DIRECTORY_NAME));
      log.event(
          "historyGivenUp",
          "sharedTo",
          other.sharedTo(),
          "appliedTo",
          other.appliedTo(),
          "keptIn",
          kept.toString());
      log.notices()
          .raise(
              "historyGivenUp",
              "this node had records that its primary's history does not contain, and begins anew;"
                  + " what it had is kept in "
                  + kept
                  + ": 'hotpair journal diff' with the primary's journal names what is lost");
    }
    failureHandler.accept(failure);
  }
}
