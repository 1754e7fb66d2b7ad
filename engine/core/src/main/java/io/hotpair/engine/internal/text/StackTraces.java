package io.hotpair.engine.internal.text;

import io.hotpair.engine.kernel.state.SnapshotException;
import io.hotpair.engine.service.ReplicatedService;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Formats where the user's code has thrown, without the frames of Hotpair that lead there. */
public final class StackTraces {
  /** The name of the class loader for the user's jars, by which their frames are recognized. */
  public static final String USER_LOADER = "service";

  private static final String OWN_CLASSES = "io.hotpair.";
  private static final int MAX_FRAMES = 20;
  private static final int MAX_LINE_LENGTH = 300;

  /** A chain of causes can be circular. */
  private static final int MAX_CAUSES = 6;

  private StackTraces() {}

  /** Returns the lines of the first error in a chain that came from the user's code, or none. */
  public static List<String> ofUser(Throwable error) {
    return chain(error)
        .filter(each -> !isOfHotpair(each) && userFrames(each.getStackTrace()).length > 0)
        .findFirst()
        .map(StackTraces::of)
        .orElse(List.of());
  }

  /** Returns the lines of an error and its causes. Their number and length are limited. */
  public static List<String> of(Throwable error) {
    List<String> lines = new ArrayList<>();
    for (Throwable each : chain(error).toList()) {
      lines.add((lines.isEmpty() ? "" : "Caused by: ") + SnapshotException.textOf(each));
      addFrames(each.getStackTrace(), lines);
    }
    return lines.stream().map(StackTraces::oneLine).toList();
  }

  /** Returns text to append to a message. The tabs tell a reader of the output where that ends. */
  public static String indented(List<String> lines) {
    return lines.stream().map("\n\t"::concat).collect(Collectors.joining());
  }

  /** Returns a phrase that names the innermost line of the user's code, or an empty string. */
  public static String placeOf(Throwable error) {
    StackTraceElement[] frames = error.getStackTrace();
    int[] users = userFrames(frames);
    return users.length == 0 ? "" : " " + text(frames[users[0]]);
  }

  private static Stream<Throwable> chain(Throwable error) {
    return Stream.iterate(error, Objects::nonNull, StackTraces::causeOf).limit(MAX_CAUSES);
  }

  private static @Nullable Throwable causeOf(Throwable error) {
    try {
      return error.getCause();
    } catch (Throwable e) {
      return null; // the report of a failure must not fail
    }
  }

  /** A failure of the node's disk or memory passes through the user's code, too. */
  private static boolean isOfHotpair(Throwable error) {
    if (error instanceof IOException || error instanceof UncheckedIOException) {
      return Arrays.stream(error.getStackTrace())
          .filter(frame -> frame.getModuleName() == null)
          .limit(1)
          .anyMatch(frame -> frame.getClassName().startsWith(OWN_CLASSES) && !isOfService(frame));
    }
    return error instanceof OutOfMemoryError || error.getClass().getName().startsWith(OWN_CLASSES);
  }

  /** Keeps the user's innermost frames, even beneath a library's deep stack. */
  private static void addFrames(StackTraceElement[] frames, List<String> lines) {
    int[] users = userFrames(frames);
    int first = users.length == 0 ? 0 : users[0];
    int end = users.length == 0 ? frames.length : users[users.length - 1] + 1;
    for (int i = 0; i < end; i++) {
      if (i < MAX_FRAMES || (i >= first && i < first + MAX_FRAMES)) {
        lines.add(text(frames[i]));
      } else if (i == MAX_FRAMES || i == first + MAX_FRAMES) {
        lines.add("...");
      }
    }
  }

  private static int[] userFrames(StackTraceElement[] frames) {
    int[] ofJars = indexes(frames, frame -> USER_LOADER.equals(frame.getClassLoaderName()));
    return ofJars.length > 0 ? ofJars : indexes(frames, StackTraces::isOfService);
  }

  private static int[] indexes(StackTraceElement[] frames, Predicate<StackTraceElement> isWanted) {
    return IntStream.range(0, frames.length).filter(i -> isWanted.test(frames[i])).toArray();
  }

  /** Recognizes a service on Hotpair's own class path. */
  private static boolean isOfService(StackTraceElement frame) {
    try {
      return ReplicatedService.class.isAssignableFrom(
          Class.forName(frame.getClassName(), false, StackTraces.class.getClassLoader()));
    } catch (ClassNotFoundException | LinkageError e) {
      return false;
    }
  }

  /** Leaves out the class loader's name, which would hide the class from an IDE. */
  private static String text(StackTraceElement frame) {
    return "at "
        + new StackTraceElement(
            frame.getClassName(),
            frame.getMethodName(),
            frame.getFileName(),
            frame.getLineNumber());
  }

  private static String oneLine(String text) {
    return text.substring(0, Math.min(text.length(), MAX_LINE_LENGTH)).replaceAll("\\R", " ");
  }
}
