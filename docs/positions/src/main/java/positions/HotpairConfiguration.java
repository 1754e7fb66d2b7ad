package positions;

import static io.hotpair.engine.protocol.replica.ReplicaRole.PRIMARY;

import io.hotpair.engine.client.AsyncClient;
import io.hotpair.engine.client.AsyncClientContext;
import io.hotpair.engine.client.SubscriberContext;
import io.hotpair.engine.client.TransactionalSubscriber;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.replica.Replica;
import io.hotpair.engine.replica.ReplicaContext;
import io.hotpair.engine.watchdog.Watchdog;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.Map;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Profile;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionTemplate;

/** Hotpair's parts as beans. All are {@link AutoCloseable}, so Spring closes them at shutdown. */
@Configuration
class HotpairConfiguration {
  @Bean
  Settings settings(Environment env) {
    var everything = Bindable.mapOf(String.class, String.class); // so that a misspelt key fails
    return Settings.bind(Binder.get(env).bind("hotpair", everything).orElse(Map.of()));
  }

  @Bean @Profile("watchdog")
  Watchdog watchdog(Settings settings) {
    return Watchdog.launch(settings);
  }

  @Bean @Profile("node")
  Replica replica(Settings settings) {
    return Replica.launch(new ReplicaContext().settings(settings).serviceFactory(PositionService::new));
  }

  /** All gateways share one session name. Inside a node, only the primary takes the name over. */
  @Bean @Profile("gateway")
  AsyncClient gateway(Settings settings, @Autowired(required = false) Replica node) {
    var context = new AsyncClientContext().settings(settings).sessionName("gateway")
        .requestIds(response -> Fill.parse(response.bytes()).order().requestId());
    return node == null ? AsyncClient.connect(context)
        : AsyncClient.onDemand(() -> node.client(context), () -> node.role() == PRIMARY);
  }

  @Bean @Profile("subscriber")
  TransactionalSubscriber subscriber(Settings settings, JdbcClient jdbc, TransactionTemplate tx) {
    var context = new SubscriberContext().settings(settings).streamName(Fill.STREAM);
    return TransactionalSubscriber.start(context.sink(new FillStore(jdbc, tx)));
  }

  @Bean @Profile("node")
  MeterBinder replicaGauges(Replica replica) {
    return registry -> {
      registry.gauge("hotpair.primary", replica, r -> r.status().role() == PRIMARY ? 1 : 0);
      registry.gauge("hotpair.redundant", replica, r -> r.status().isRedundant() ? 1 : 0);
      registry.gauge("hotpair.applied", replica, r -> r.status().applied());
      registry.gauge("hotpair.notices", replica, r -> r.status().notices().size());
    };
  }

  @Bean @Profile("node")
  HealthIndicator replicaHealthIndicator(Replica replica) {
    return () -> health(replica.status().isRunning(), replica.status());
  }

  @Bean @Profile("gateway")
  HealthIndicator gatewayHealthIndicator(AsyncClient gateway) {
    return () -> health(gateway.status().isHealthy(), gateway.status());
  }

  @Bean @Profile("subscriber")
  HealthIndicator subscriberHealthIndicator(TransactionalSubscriber subscriber) {
    return () -> health(subscriber.status().isHealthy(), subscriber.status());
  }

  private static Health health(boolean isUp, Object status) {
    return (isUp ? Health.up() : Health.down()).withDetail("status", status.toString()).build();
  }
}
