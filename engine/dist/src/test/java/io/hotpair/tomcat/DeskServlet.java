package io.hotpair.tomcat;

import io.hotpair.engine.client.AsyncClient;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.replica.Replica;
import io.hotpair.engine.replica.ReplicaContext;
import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.Outputs;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.engine.service.ServiceContext;
import io.hotpair.engine.service.SnapshotInput;
import io.hotpair.engine.service.SnapshotOutput;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.agrona.CloseHelper;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A web application with a client, and with a node if its role is "node". A request counts one up.
 */
public final class DeskServlet extends HttpServlet {
  private static final long serialVersionUID = 1L;

  private transient Replica replica;
  private transient AsyncClient client;

  /** Answers each operation with the number of operations so far. */
  static final class Counter implements ReplicatedService {
    private final UnsafeBuffer count = new UnsafeBuffer(new byte[Long.BYTES]);
    private Outputs outputs;

    @Override
    public void onStart(ServiceContext context) {
      outputs = context.outputs("counts");
    }

    @Override
    public int onOperation(Operation operation, MutableDirectBuffer answer) {
      count.putLong(0, count.getLong(0) + 1);
      outputs.toStream(1, 0);
      answer.putLong(0, count.getLong(0));
      return Long.BYTES;
    }

    @Override
    public void writeSnapshot(SnapshotOutput output) {
      output.frame(count, 0, Long.BYTES);
    }

    @Override
    public void readSnapshot(SnapshotInput input) {
      input.poll((buffer, offset, length) -> count.putLong(0, buffer.getLong(offset)));
    }
  }

  @Override
  public void init() {
    Settings settings = Settings.load(Path.of("hotpair.properties"));
    if (getInitParameter("role").equals("node")) {
      replica =
          Replica.launch(new ReplicaContext().settings(settings).serviceFactory(Counter::new));
    }
    client = AsyncClient.connect(settings);
  }

  @Override
  protected void doGet(HttpServletRequest request, HttpServletResponse response)
      throws IOException {
    response
        .getWriter()
        .print(client.submit(new byte[1], Duration.ofMinutes(1)).join().buffer().getLong(0));
  }

  @Override
  public void destroy() {
    CloseHelper.closeAll(client, replica);
  }
}
