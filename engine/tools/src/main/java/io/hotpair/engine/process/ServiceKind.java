package io.hotpair.engine.process;

import io.hotpair.engine.clearing.ClearingCodec;
import io.hotpair.engine.clearing.ClearingService;
import io.hotpair.engine.clearing.ExecutionSource;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.flow.FlowKind;
import io.hotpair.engine.flow.FlowSources;
import io.hotpair.engine.flow.OperationSource;
import io.hotpair.engine.internal.text.ServiceCodec;
import io.hotpair.engine.kv.KeyValueCodec;
import io.hotpair.engine.kv.KeyValueService;
import io.hotpair.engine.orderbook.OrderBookCodec;
import io.hotpair.engine.orderbook.OrderBookService;
import io.hotpair.engine.risk.RiskCodec;
import io.hotpair.engine.risk.RiskService;
import io.hotpair.engine.service.OperationGenerator;
import io.hotpair.engine.service.ReplicatedService;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import org.agrona.ExpandableArrayBuffer;

/** A service that the commands can carry: one of Hotpair's by its name, or any by its class. */
public final class ServiceKind {
  /** The reference trading engine. */
  public static final ServiceKind ORDERBOOK =
      new ServiceKind("orderbook", FlowKind.ORDERS, OrderBookService::new, OrderBookCodec::new);

  /** Checks orders before they reach the order book. */
  public static final ServiceKind RISK =
      new ServiceKind("risk", FlowKind.ORDERS, RiskService::new, RiskCodec::new);

  /** Books what the order book has traded. */
  public static final ServiceKind CLEARING =
      new ServiceKind("clearing", FlowKind.ORDERS, ClearingService::new, ClearingCodec::new);

  /** A map of byte strings. */
  public static final ServiceKind KV =
      new ServiceKind("kv", FlowKind.KEY_VALUES, KeyValueService::new, KeyValueCodec::new);

  /** One that nobody has named: its records can be read, not replayed. */
  public static final ServiceKind UNKNOWN =
      new ServiceKind("unknown", FlowKind.RECORDED, UnknownService::new, HexCodec::new);

  private static final List<ServiceKind> NAMED = List.of(ORDERBOOK, RISK, CLEARING, KV);

  private static final int ACCOUNTS = 8;
  private static final int GENERATED = 50_000;

  private final String name;
  private final FlowKind flow;
  private final Supplier<ReplicatedService> services;
  private final Supplier<ServiceCodec> codecs;

  /** Null for a built-in service. */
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

  /** The service that the settings name, or the jar that they name. */
  public static ServiceKind of(Settings settings) {
    String name = settings.isGiven(Setting.SERVICE) ? settings.get(Setting.SERVICE) : null;
    return of(name, settings.get(Setting.SERVICE_JAR));
  }

  /**
   * One of Hotpair's services by its name, or a class on a class path beside this process's own.
   * Without a name it is the one that a jar names as its service, and the order book where there is
   * no jar.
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
    return new ServiceKind(name, FlowKind.RECORDED, type::newInstance, HexCodec::new, type);
  }

  /**
   * Like {@link #of(String, String)}, for a command that examines the build in the given jars.
   * Refuses jars without the service's class, even if another build is on the class path.
   */
  public static ServiceKind inJars(String name, String classPath) {
    ServiceKind kind = of(name, classPath);
    if (kind.type != null) {
      kind.type.requireInJars(classPath);
    }
    return kind;
  }

  /** Like {@link #inJars}, but the jars may instead supply a generator for an installed service. */
  public static ServiceKind inJarsOrGenerated(String name, String classPath) {
    ServiceKind kind = of(name, classPath);
    if (kind.type != null && !kind.type.hasOwnGenerator()) {
      kind.type.requireInJars(classPath);
    }
    return kind;
  }

  /** Its name, and where its class was loaded from. */
  public String build() {
    return name + (type == null ? ", built in" : " from " + type.origin());
  }

  /** Its name as in the settings. */
  public String name() {
    return name;
  }

  /** A new instance with empty state. */
  public ReplicatedService newService() {
    return services.get();
  }

  /** Renders its operations and answers, for one thread. */
  public ServiceCodec newCodec() {
    return codecs.get();
  }

  /** The operations that suit it. */
  public FlowKind flow() {
    return flow;
  }

  /**
   * The link, component and stream, over which its operations come; empty if clients offer them.
   */
  public String link() {
    return this == CLEARING ? "matching.executions" : "";
  }

  /**
   * The file of operations to play: the given one, or, if that is null, one that the generator
   * beside the service has made, if there is any.
   */
  public Optional<Path> recorded(Path given) {
    return given != null || type == null
        ? Optional.ofNullable(given)
        : type.newGenerator().map(ServiceKind::generate);
  }

  /** Writes what a user's generator makes into a file, which goes with this process. */
  private static Path generate(OperationGenerator generator) {
    SplittableRandom random = new SplittableRandom(1);
    ExpandableArrayBuffer operation = new ExpandableArrayBuffer();
    try {
      Path file = Files.createTempFile("hotpair-", ".operations");
      file.toFile().deleteOnExit();
      try (FrameWriter out = new FrameWriter(Files.newOutputStream(file))) {
        for (int i = 0; i < GENERATED; i++) {
          out.write(operation, 0, generator.next(random, operation));
        }
      }
      return file;
    } catch (IOException e) {
      throw new CommandException("generated operations cannot be written: " + e.getMessage(), e);
    }
  }

  /**
   * Opens so many operations that suit it, out of a file or, without one, generated. The risk check
   * takes no orders without an owner; what clearing takes is what becomes of them.
   */
  public OperationSource open(Optional<Path> file, long seed, long count) {
    if (this == CLEARING) {
      OperationSource orders = FlowSources.open(flow, file, seed, Long.MAX_VALUE);
      return new ExecutionSource(FlowSources.owned(orders, ACCOUNTS), ACCOUNTS, count);
    }
    OperationSource source = FlowSources.open(flow, file, seed, count);
    return this == RISK ? FlowSources.owned(source, ACCOUNTS) : source;
  }

  @Override
  public String toString() {
    return name;
  }
}
