package io.hotpair.benchmarks.system;

import io.aeron.Aeron;
import io.hotpair.engine.lab.harness.load.LoadTarget;
import org.agrona.CloseHelper;

/** Aeron Cluster's clients. They run only on the class path of {@link PeerLibraries}. */
public final class AeronClusterClients implements PeerClients {
  @Override
  public String version() {
    return Aeron.class.getPackage().getImplementationVersion();
  }

  @Override
  public LoadTarget connect(Setup setup, LoadTarget.AnswerSink sink, Recipients recipients) {
    AeronClusterTarget client = open(setup, sink);
    if (recipients == null) {
      return client;
    }
    AeronClusterTarget subscriber = null;
    try {
      client.subscribe(AeronClusterService.AS_OWNER, recipients);
      subscriber = open(setup, sink);
      subscriber.subscribe(AeronClusterService.AS_SUBSCRIBER, recipients);
      return new SubscribedTarget(client, subscriber, subscriber::poll);
    } catch (RuntimeException e) {
      CloseHelper.quietCloseAll(subscriber, client);
      throw e;
    }
  }

  private static AeronClusterTarget open(Setup setup, LoadTarget.AnswerSink sink) {
    AeronClusterPorts ports = new AeronClusterPorts(setup.nodes(), setup.portBase());
    return new AeronClusterTarget(ports, setup.address(), setup.memory(), setup.mtuLength(), sink);
  }
}
