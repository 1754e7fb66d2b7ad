package io.hotpair.tomcat;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.apache.catalina.Context;
import org.apache.catalina.LifecycleException;
import org.apache.catalina.Wrapper;
import org.apache.catalina.startup.Tomcat;

/**
 * A Tomcat without Hotpair on its class path. It answers each command on its standard input with
 * one line: "deploy NAME ROLE", "undeploy NAME" and "threads".
 */
public final class Server {
  private final Tomcat tomcat = new Tomcat();
  private final Set<Thread> ownThreads;

  private Server() throws LifecycleException {
    tomcat.setBaseDir("tomcat");
    tomcat.setPort(0);
    tomcat.getConnector().setProperty("address", "127.0.0.1");
    // Tomcat's background processor briefly takes each application's context class loader. An
    // undeployment in that moment reports its thread as the application's leak.
    tomcat.getEngine().setBackgroundProcessorDelay(-1);
    tomcat.start();
    ownThreads = Thread.getAllStackTraces().keySet();
  }

  public static void main(String[] arguments) throws Exception {
    Server server = new Server();
    System.out.println(server.tomcat.getConnector().getLocalPort());
    var input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    for (String line = input.readLine(); line != null; line = input.readLine()) {
      System.out.println(server.run(List.of(line.split(" ", -1))));
    }
    server.tomcat.stop();
    server.tomcat.destroy(); // the JVM ends only if no thread is left behind
  }

  private Object run(List<String> words) {
    return switch (words.get(0)) {
      case "deploy" -> deploy(words.get(1), words.get(2));
      case "undeploy" -> {
        tomcat.getHost().removeChild(tomcat.getHost().findChild("/" + words.get(1)));
        yield "undeployed";
      }
      default -> threadsOfApplications();
    };
  }

  private String deploy(String name, String role) {
    Context application =
        tomcat.addContext("/" + name, Path.of("desk").toAbsolutePath().toString());
    Wrapper servlet = Tomcat.addServlet(application, "desk", "io.hotpair.tomcat.DeskServlet");
    servlet.addInitParameter("role", role);
    application.addServletMapping("/*", "desk");
    try {
      servlet.load();
      return "deployed";
    } catch (jakarta.servlet.ServletException e) {
      return String.valueOf(e.getRootCause());
    }
  }

  private List<String> threadsOfApplications() {
    System.gc(); // some libraries end their threads only once their objects are collected
    return Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> !ownThreads.contains(thread))
        .map(Thread::getName)
        .filter(name -> !name.matches("(http-nio|Catalina-utility).*"))
        .sorted()
        .toList();
  }
}
