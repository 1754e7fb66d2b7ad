package io.hotpair.engine.internal.snapshot;

import static io.hotpair.testing.TextAssertions.assertFails;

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
    PartialFile file = PartialFile.begin(LocalDisk.INSTANCE, directory, 7, 1, 8);
    file.append(new UnsafeBuffer(new byte[8]));
    file.close();
    assertFails(SnapshotException.class, file::force, file.path.toString());
  }
}
