package io.hotpair.engine.process.loading;

import io.hotpair.engine.config.SettingsException;
import io.hotpair.engine.exchange.ExchangeOrders;
import io.hotpair.engine.exchange.ExchangeService;
import io.hotpair.engine.internal.text.ServiceCodec;
import io.hotpair.engine.orderbook.OrderBookCodec;
import io.hotpair.engine.process.CommandException;
import io.hotpair.engine.service.MessageDescriber;
import io.hotpair.engine.service.OperationGenerator;
import io.hotpair.engine.service.ReplicatedService;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Optional;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.ServiceLoader.Provider;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** A user's service class, loaded by name. */
final class ServiceClass {
  private static final String SETTING = "hotpair.service (--service) = ";

  private final Constructor<? extends ReplicatedService> constructor;
  private final ServiceJars jars;
  private final ClassLoader loader;

  private ServiceClass(
      Constructor<? extends ReplicatedService> constructor, ServiceJars jars, ClassLoader loader) {
    this.constructor = constructor;
    this.jars = jars;
    this.loader = loader;
  }

  /**
   * Returns the name of the service class that the jars declare. Throws unless they declare exactly
   * one.
   */
  static String provided(String classPath) {
    ServiceJars jars = new ServiceJars(classPath);
    List<Provider<ReplicatedService>> found =
        named(ReplicatedService.class, jars, jars.newLoader());
    if (found.size() == 1) {
      return found.get(0).type().getName();
    }
    String what =
        found.isEmpty() ? "declares no service in META-INF/services" : "has " + all(found);
    String message =
        ServiceJars.SETTING
            + classPath
            + ": "
            + what
            + ". Select the class with hotpair.service (--service)";
    throw found.isEmpty() ? jars.explain(message) : new SettingsException(message);
  }

  /** Returns the providers of a type that are declared in META-INF/services. */
  private static <T> List<Provider<T>> named(Class<T> type, ServiceJars jars, ClassLoader loader) {
    return follow(jars, () -> ServiceLoader.load(type, loader).stream().toList());
  }

  private static <T> T follow(ServiceJars jars, Supplier<T> lookup) {
    try {
      return lookup.get();
    } catch (ServiceConfigurationError e) {
      String cause = e.getCause() == null ? "" : ": " + e.getCause();
      throw jars.explain("META-INF/services cannot be loaded: " + e.getMessage() + cause);
    } catch (LinkageError e) {
      throw jars.explain("META-INF/services cannot be loaded: " + describe(e));
    }
  }

  private static <T> String all(List<Provider<T>> found) {
    return found.stream().map(each -> each.type().getName()).collect(Collectors.joining(" and "));
  }

  /**
   * Loads the class. Any problem is thrown as a {@link SettingsException} with a one-line message.
   */
  static ServiceClass find(String name, String classPath) {
    ServiceJars jars = new ServiceJars(classPath);
    ClassLoader loader = jars.newLoader();
    ClassLoader previous = swapContextLoader(loader);
    try {
      Class<?> type = Class.forName(name, true, loader);
      if (!ReplicatedService.class.isAssignableFrom(type)) {
        throw refuse(name, "the class does not implement " + ReplicatedService.class.getName());
      }
      return new ServiceClass(
          constructor(name, type.asSubclass(ReplicatedService.class)), jars, loader);
    } catch (ClassNotFoundException e) {
      String place =
          classPath.isEmpty()
              ? "on the class path. Give its jar with hotpair.service.jar (--jar)"
              : "in " + classPath;
      throw jars.explain(
          SETTING
              + name
              + ": this is not orderbook, risk, clearing or kv, and not the fully qualified name of"
              + " a class "
              + place);
    } catch (NoClassDefFoundError e) {
      throw jars.explain(SETTING + name + ": " + describe(e));
    } catch (LinkageError e) {
      // A static initializer may need a file, a server or a native library that is not there yet.
      SettingsException refusal = refuse(name, describe(e)).retryable();
      refusal.initCause(e);
      throw refusal;
    } finally {
      swapContextLoader(previous);
    }
  }

  /**
   * Sets this thread's context class loader, and returns the previous one. {@link ServiceLoader}
   * and injection frameworks search that loader, so it must see the user's jars while a service is
   * created.
   */
  private static ClassLoader swapContextLoader(ClassLoader loader) {
    ClassLoader previous = Thread.currentThread().getContextClassLoader();
    Thread.currentThread().setContextClassLoader(loader);
    return previous;
  }

  private static String describe(LinkageError error) {
    if (error instanceof ExceptionInInitializerError) {
      return "a static initializer threw " + error.getCause();
    }
    String remedy;
    if (error instanceof UnsupportedClassVersionError) {
      remedy = "compile it with --release " + Runtime.version().feature() + ", or use a newer Java";
    } else if (error instanceof ClassFormatError) {
      remedy = "its class file is corrupt: build it again";
    } else if (error instanceof UnsatisfiedLinkError) {
      remedy = "a native library that it needs is missing or cannot be loaded";
    } else if (!(error instanceof NoClassDefFoundError)) {
      remedy = "it was compiled against other versions of the classes that it uses";
    } else if (String.valueOf(error.getMessage()).contains("wrong name")) {
      remedy = "give its fully qualified name, and the root directory of its package";
    } else {
      remedy = "hotpair.service.jar must name all jars that it needs";
    }
    return "the class cannot be loaded (" + error + "); " + remedy;
  }

  Class<?> type() {
    return constructor.getDeclaringClass();
  }

  /** Returns the jar or directory from which the class was loaded. */
  String origin() {
    return constructor
        .getDeclaringClass()
        .getProtectionDomain()
        .getCodeSource()
        .getLocation()
        .getPath();
  }

  /** Returns whether any generator is declared, without loading it. */
  boolean hasGenerator() {
    return isExampleExchange()
        || loader.getResource("META-INF/services/" + OperationGenerator.class.getName()) != null;
  }

  /**
   * The samples' jar cannot declare the exchange's generator, because every service would get it.
   */
  private boolean isExampleExchange() {
    return constructor.getDeclaringClass() == ExchangeService.class;
  }

  /** Returns whether the user's jars declare a generator. */
  boolean hasOwnGenerator() {
    return loader instanceof ServiceJarLoader own && own.declares(OperationGenerator.class);
  }

  /** Throws if the class was loaded from Hotpair's class path instead of the user's jars. */
  void requireInJars(String classPath) {
    Class<?> type = constructor.getDeclaringClass();
    if (type.getClassLoader() != loader) {
      throw jars.explain(
          classPath
              + " does not contain "
              + type.getName()
              + ", so the build in "
              + origin()
              + " would be used instead. Name the jar that contains the class.");
    }
  }

  /**
   * Throws if jars were given although the selected service is built in. This combination means
   * that the user forgot to specify the service class.
   */
  static void refuseClassPath(String name, String classPath) {
    if (!classPath.isEmpty()) {
      throw new SettingsException(
          ServiceJars.SETTING
              + classPath
              + ": give the service class with hotpair.service (--service), which is now "
              + name);
    }
  }

  private static Constructor<? extends ReplicatedService> constructor(
      String name, Class<? extends ReplicatedService> type) {
    if (Modifier.isAbstract(type.getModifiers())) {
      throw refuse(name, "is abstract: give a concrete class");
    }
    try {
      Constructor<? extends ReplicatedService> found = type.getDeclaredConstructor();
      found.setAccessible(true); // The constructor may be package-private.
      return found;
    } catch (NoSuchMethodException e) {
      throw refuse(name, "the class has no constructor without parameters");
    }
  }

  private static SettingsException refuse(String name, String why) {
    return new SettingsException(SETTING + name + ": " + why);
  }

  ReplicatedService newInstance() {
    ClassLoader previous = swapContextLoader(loader);
    try {
      return constructor.newInstance();
    } catch (InvocationTargetException e) {
      throw failure(e.getCause());
    } catch (ReflectiveOperationException e) {
      throw failure(e);
    } finally {
      swapContextLoader(previous);
    }
  }

  /** Creates the service's operation generator, if one is declared. */
  Optional<OperationGenerator> newGenerator() {
    List<Provider<OperationGenerator>> found = named(OperationGenerator.class, jars, loader);
    if (found.isEmpty() && isExampleExchange()) {
      return Optional.of(new ExchangeOrders());
    }
    if (found.size() > 1) {
      throw new SettingsException(
          "META-INF/services declares several generators, "
              + all(found)
              + ". Keep only one, or give a file with --operations");
    }
    ClassLoader previous = swapContextLoader(loader);
    try {
      return found.stream().findFirst().map(only -> follow(jars, only));
    } finally {
      swapContextLoader(previous);
    }
  }

  /** Creates a codec that uses the declared describer, or else shows messages in hex. */
  ServiceCodec newCodec() {
    if (loader.getResource("META-INF/services/" + MessageDescriber.class.getName()) != null) {
      return new GuardedCodec(this::newDescriber);
    }
    // A declaration in the samples' jar would apply to every user's service.
    boolean isExchange = constructor.getName().equals(ExchangeService.class.getName());
    return isExchange ? new OrderBookCodec() : new HexCodec();
  }

  private MessageDescriber newDescriber() {
    List<Provider<MessageDescriber>> found = named(MessageDescriber.class, jars, loader);
    if (found.size() > 1) {
      throw new SettingsException(
          "META-INF/services declares several describers, " + all(found) + ". Keep only one");
    }
    ClassLoader previous = swapContextLoader(loader);
    try {
      return found.isEmpty() ? new HexCodec() : follow(jars, found.get(0));
    } finally {
      swapContextLoader(previous);
    }
  }

  private CommandException failure(Throwable cause) {
    return new CommandException(
        SETTING + constructor.getDeclaringClass().getName() + ": its constructor failed: " + cause,
        cause);
  }
}
