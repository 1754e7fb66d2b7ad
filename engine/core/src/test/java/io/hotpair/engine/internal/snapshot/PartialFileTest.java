package io.hotpair.engine.internal.snapshot;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.state.SnapshotException;
import java.io.IOException;
import java.nio.file.Path;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PartialFileTest {
  @TempDir private Path directory;

  /**
   * After a failed fsync the caller must restart the transfer, whereas it can retry a failed
   * rename.
   */
  @Test
  void shouldBeUnusableAfterAFailedFsync() throws IOException {
    PartialFile file = PartialFile.begin(directory, 7, 1, 8);
    file.append(new UnsafeBuffer(new byte[8]));
    file.close();
    String message = assertThrows(SnapshotException.class, file::force).getMessage();
    assertTrue(message.contains(file.path.toString()), message);
  }
}
