package io.hotpair.engine.process.loading;

import io.hotpair.engine.clearing.ClearingCodec;
import io.hotpair.engine.clearing.ClearingService;
import io.hotpair.engine.clearing.ExecutionSource;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.config.WarmUpMode;
import io.hotpair.engine.flow.FlowKind;
import io.hotpair.engine.flow.FlowSources;
import io.hotpair.engine.flow.OperationSource;
import io.hotpair.engine.flow.SentOperation;
import io.hotpair.engine.internal.text.ServiceCodec;
import io.hotpair.engine.kv.KeyValueCodec;
import io.hotpair.engine.kv.KeyValueService;
import io.hotpair.engine.orderbook.OrderBookCodec;
import io.hotpair.engine.orderbook.OrderBookService;
import io.hotpair.engine.process.CommandException;
import io.hotpair.engine.risk.RiskCodec;
import io.hotpair.engine.risk.RiskService;
import io.hotpair.engine.service.OperationGenerator;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.engine.service.Sender;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.agrona.concurrent.UnsafeBuffer;

/** A service that the commands can run. It is either a built-in service or a user's class. */
public final class ServiceKind {
  /** The reference trading engine. */
  public static final ServiceKind ORDERBOOK =
      new ServiceKind("orderbook", FlowKind.ORDERS, OrderBookService::new, OrderBookCodec::new);

  /** The service that checks orders before they reach the order book. */
  public static final ServiceKind RISK =
      new ServiceKind("risk", FlowKind.ORDERS, RiskService::new, RiskCodec::new);

  /** The service that books the order book's trades. */
  public static final ServiceKind CLEARING =
      new ServiceKind("clearing", FlowKind.ORDERS, ClearingService::new, ClearingCodec::new);

  /** A key-value store for byte strings. */
  public static final ServiceKind KV =
      new ServiceKind("kv", FlowKind.KEY_VALUES, KeyValueService::new, KeyValueCodec::new);

  /** A placeholder for an unspecified service. Its records can be read, but not replayed. */
  public static final ServiceKind UNKNOWN =
      new ServiceKind("unknown", FlowKind.RECORDED, UnknownService::new, HexCodec::new);

  private static final List<ServiceKind> NAMED = List.of(ORDERBOOK, RISK, CLEARING, KV);

  private static final int ACCOUNTS = 8;
  private static final int GENERATED = 50_000;

  private final String name;
  private final FlowKind flow;
  private final Supplier<ReplicatedService> services;
  private final Supplier<ServiceCodec> codecs;

  /** The user's class, or null for a built-in service. */
  private final ServiceClass type;

  private ServiceKind(
      String name,
      FlowKind flow,
      Supplier<ReplicatedService> services,
      Supplier<ServiceCodec> codecs) {
    this(name, flow, services, codecs, null);
  }

  private ServiceKind(
      String name,
      FlowKind flow,
      Supplier<ReplicatedService> services,
      Supplier<ServiceCodec> codecs,
      ServiceClass type) {
    this.name = name;
    this.flow = flow;
    this.services = services;
    this.codecs = codecs;
    this.type = type;
  }

  /** Returns the service specified by {@code hotpair.service} and {@code hotpair.service.jar}. */
  public static ServiceKind of(Settings settings) {
    return of(nameIn(settings), settings.get(Setting.SERVICE_JAR));
  }

  /** Returns {@code hotpair.service}, or null if that setting was not given. */
  public static String nameIn(Settings settings) {
    return settings.isGiven(Setting.SERVICE) ? settings.get(Setting.SERVICE) : null;
  }

  /**
   * Returns a built-in service by name, or loads a service class.
   *
   * @param name the name of a built-in service, a class name, or null. Null selects the service
   *     that the jars declare, or the order book if there are no jars.
   * @param classPath the jars to search in addition to this process's class path
   */
  public static ServiceKind of(String name, String classPath) {
    if (name == null) {
      return classPath.isEmpty() ? ORDERBOOK : of(ServiceClass.provided(classPath), classPath);
    }
    for (ServiceKind kind : NAMED) {
      if (kind.name.equals(name)) {
        ServiceClass.refuseClassPath(name, classPath);
        return kind;
      }
    }
    ServiceClass type = ServiceClass.find(name, classPath);
    return new ServiceKind(name, FlowKind.RECORDED, type::newInstance, type::newCodec, type);
  }

  /**
   * Like {@link #of(String, String)}, for a command that examines the build in the given jars.
   * Throws if the jars do not contain the service's class, even if another build is on the class
   * path.
   */
  public static ServiceKind inJars(String name, String classPath) {
    ServiceKind kind = of(name, classPath);
    if (kind.type != null) {
      kind.type.requireInJars(classPath);
    }
    return kind;
  }

  /**
   * Like {@link #inJars}, but also accepts jars that contain only an operation generator. The
   * service itself must then be on this process's class path.
   */
  public static ServiceKind inJarsOrGenerated(String name, String classPath) {
    ServiceKind kind = of(name, classPath);
    if (kind.type != null && !kind.type.hasOwnGenerator()) {
      kind.type.requireInJars(classPath);
    }
    return kind;
  }

  /** Describes the build by the service's name and the location of its class. */
  public String build() {
    return name + (type == null ? ", built in" : " from " + type.origin());
  }

  /** Returns the name as it is written in the settings. */
  public String name() {
    return name;
  }

  /** Returns the service's class, without creating an instance of a user's service. */
  public Class<?> serviceClass() {
    return type == null ? newService().getClass() : type.type();
  }

  /** Creates a service instance with empty state. */
  public ReplicatedService newService() {
    return services.get();
  }

  /**
   * Creates a codec that renders the service's operations and answers. The codec is not
   * thread-safe.
   */
  public ServiceCodec newCodec() {
    return codecs.get();
  }

  /** Returns the kind of operations that the service accepts. */
  public FlowKind flow() {
    return flow;
  }

  /**
   * Returns the link from which the service receives its operations, as {@code component.stream}.
   * Returns an empty string if clients send the operations.
   */
  public String link() {
    return this == CLEARING ? "matching.executions" : "";
  }

  /**
   * Returns the operations file to use. If {@code given} is null, creates a file with the service's
   * operation generator. The result is empty if no file was given and the service has no generator.
   */
  public Optional<Path> recorded(Path given) {
    return given != null || type == null
        ? Optional.ofNullable(given)
        : type.newGenerator().map(ServiceKind::generate);
  }

  /**
   * Returns the source of the operations that warm up the service, or null if there is none. A
   * user's jar declares its generator for drills and tests, so that alone does not request a
   * warm-up.
   */
  public Supplier<OperationGenerator> warmUpGenerator(Settings settings) {
    if (type != null) {
      boolean isRequested = WarmUpMode.of(settings) == WarmUpMode.FULL;
      return isRequested && type.hasGenerator() ? () -> type.newGenerator().orElseThrow() : null;
    }
    return flow == FlowKind.RECORDED ? null : this::newSampleGenerator;
  }

  private OperationGenerator newSampleGenerator() {
    OperationSource source = open(Optional.empty(), 1, Long.MAX_VALUE);
    UnsafeBuffer next = new UnsafeBuffer(new byte[source.longest()]);
    return (random, operation) -> {
      int length = source.next(next, 0);
      operation.putBytes(0, next, 0, length);
      return length;
    };
  }

  /**
   * Writes the generator's operations to a temporary file, which is deleted when this process
   * exits.
   */
  private static Path generate(OperationGenerator generator) {
    Supplier<SentOperation> operations = SentOperation.from(generator);
    try {
      Path file = Files.createTempFile("hotpair-", ".operations");
      file.toFile().deleteOnExit();
      try (FrameWriter out = new FrameWriter(Files.newOutputStream(file))) {
        for (int i = 0; i < GENERATED; i++) {
          SentOperation next = operations.get();
          out.write(next.queries());
          out.write(next.sender(), new UnsafeBuffer(next.bytes()), 0, next.bytes().length);
        }
      }
      return file;
    } catch (IOException e) {
      throw new CommandException("generated operations cannot be written: " + e.getMessage(), e);
    }
  }

  /**
   * Opens a source of {@code count} operations for this service. The operations are read from the
   * file if one is given, and are generated otherwise. For the risk service, every order is given
   * an owner. For the clearing service, the orders are converted to executions.
   */
  public OperationSource open(Optional<Path> file, long seed, long count) {
    if (this == CLEARING) {
      OperationSource orders = FlowSources.open(flow, file, seed, Long.MAX_VALUE);
      return new ExecutionSource(FlowSources.owned(orders, ACCOUNTS), ACCOUNTS, count);
    }
    OperationSource source = FlowSources.open(flow, file, seed, count);
    return this == RISK ? FlowSources.owned(source, ACCOUNTS) : source;
  }

  /** Returns the {@link OperationSource#senders} of this service's input file. */
  public List<Sender> sendersIn(Optional<Path> file) {
    if (flow != FlowKind.RECORDED) {
      return List.of();
    }
    try (OperationSource source = open(file, 1, 1)) {
      return source.senders();
    }
  }

  @Override
  public String toString() {
    return name;
  }
}
