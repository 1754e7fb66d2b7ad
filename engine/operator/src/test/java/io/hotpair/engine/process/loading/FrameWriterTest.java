package io.hotpair.engine.process.loading;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.flow.FlowKind;
import io.hotpair.engine.flow.FlowSources;
import io.hotpair.engine.flow.OperationSource;
import io.hotpair.engine.service.Sender;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FrameWriterTest {
  @Test
  void shouldKeepEachSenderInConcatenatedFiles(@TempDir Path directory) throws IOException {
    Path file = Files.createFile(directory.resolve("operations"));
    UnsafeBuffer operation = new UnsafeBuffer(new byte[1]);
    List<Sender> senders =
        List.of(
            Sender.named("alice"), Sender.ANONYMOUS, Sender.named("bob"), Sender.named("carol"));
    for (Sender sender : senders) {
      try (FrameWriter out =
          new FrameWriter(Files.newOutputStream(file, StandardOpenOption.APPEND))) {
        out.write(sender, operation, 0, 1);
      }
    }

    try (OperationSource source = FlowSources.open(FlowKind.RECORDED, Optional.of(file), 0, 8)) {
      for (int i = 0; i < 8; i++) {
        assertEquals(1, source.next(operation, 0));
        assertEquals(senders.get(i % senders.size()), source.sender());
      }
    }
  }
}
