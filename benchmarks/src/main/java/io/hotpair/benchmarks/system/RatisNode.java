package io.hotpair.benchmarks.system;

import io.hotpair.engine.process.loading.ServiceKind;
import io.hotpair.engine.process.server.Lifetime;
import io.hotpair.engine.service.ReplicatedService;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.agrona.concurrent.UnsafeBuffer;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;

/** An Apache Ratis server with Hotpair's reference service as its state machine. */
public final class RatisNode extends BaseStateMachine {
  private static final UUID GROUP_ID = new UUID(0x686f747061697200L, 1);
  private static final long NS_PER_MS = 1_000_000;

  private final ServiceCall call;
  private final RaftPeerId self;
  private final PeerEvents events;
  private final UnsafeBuffer operation = new UnsafeBuffer(new byte[0]);

  private RatisNode(ReplicatedService service, RaftPeerId self, PeerEvents events) {
    call = new ServiceCall(service);
    this.self = self;
    this.events = events;
  }

  /**
   * Runs until standard input closes or a signal arrives.
   *
   * @param arguments the node id, base port, directory and service
   */
  public static void main(String[] arguments) {
    try {
      run(arguments);
      System.exit(0);
    } catch (IOException | InterruptedException | RuntimeException e) {
      // Exit explicitly, because Ratis's threads could keep the failed process alive.
      e.printStackTrace();
      System.exit(1);
    }
  }

  private static void run(String[] arguments) throws IOException, InterruptedException {
    int nodeId = Integer.parseInt(arguments[0]);
    int portBase = Integer.parseInt(arguments[1]);
    Path directory = Path.of(arguments[2]);
    Path home = directory.resolve("node-" + nodeId);
    Lifetime lifetime = new Lifetime(true);
    RaftProperties properties = new RaftProperties();
    GrpcConfigKeys.Server.setPort(properties, portBase + nodeId);
    RaftServerConfigKeys.setStorageDir(properties, List.of(home.toFile()));
    RaftServerConfigKeys.Log.setUnsafeFlushEnabled(properties, true);
    ReplicatedService service = ServiceKind.of(arguments[3], "").newService();
    try (PeerEvents events = new PeerEvents(directory, nodeId);
        RaftServer server =
            RaftServer.newBuilder()
                .setServerId(peerId(nodeId))
                .setGroup(group(portBase))
                .setProperties(properties)
                .setOption(
                    home.toFile().exists()
                        ? RaftStorage.StartupOption.RECOVER
                        : RaftStorage.StartupOption.FORMAT)
                .setStateMachine(new RatisNode(service, peerId(nodeId), events))
                .build()) {
      server.start();
      lifetime.await();
    }
  }

  private static RaftPeerId peerId(int nodeId) {
    return RaftPeerId.valueOf("node-" + nodeId);
  }

  static RaftGroup group(int portBase) {
    List<RaftPeer> peers = new ArrayList<>();
    for (int id = 0; id < RaftProcesses.NODES; id++) {
      peers.add(
          RaftPeer.newBuilder()
              .setId(peerId(id))
              .setAddress("127.0.0.1:" + (portBase + id))
              .build());
    }
    return RaftGroup.valueOf(RaftGroupId.valueOf(GROUP_ID), peers);
  }

  @Override
  public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
    LogEntryProto entry = transaction.getLogEntry();
    operation.wrap(entry.getStateMachineLogEntry().getLogData().asReadOnlyByteBuffer());
    int length =
        call.apply(operation, 0, operation.capacity(), System.currentTimeMillis() * NS_PER_MS);
    updateLastAppliedTermIndex(entry.getTerm(), entry.getIndex());
    byte[] answer = new byte[length];
    call.answer().getBytes(0, answer);
    return CompletableFuture.completedFuture(Message.valueOf(ByteString.copyFrom(answer)));
  }

  @Override
  public void notifyLeaderChanged(RaftGroupMemberId member, RaftPeerId leader) {
    events.settled(leader != null);
    if (leader != null) {
      events.role(leader.equals(self) ? "LEADER" : "FOLLOWER");
    }
  }
}
