package io.hotpair.benchmarks.page;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The optional files that the sections use.
 *
 * @param orders the recorded orders that check the generated ones.
 * @param olderBuild an unpacked archive or a launcher to compare with
 */
public record Inputs(Optional<Path> orders, Optional<Path> olderBuild) {
  /** Makes the paths absolute, because the sections run in the checkout's directory. */
  public Inputs {
    orders = orders.map(path -> path.toAbsolutePath().normalize());
    olderBuild = olderBuild.map(path -> path.toAbsolutePath().normalize());
  }

  List<String> ordersOptions() {
    return orders.map(file -> List.of("--orders", file.toString())).orElse(List.of());
  }

  List<String> olderBuildOptions() {
    return olderBuild.map(path -> List.of("--against-build", path.toString())).orElse(List.of());
  }

  /** Replaces the inputs' paths with their file names, since the text is going to be published. */
  String withoutDirectories(String text) {
    String shorter = text;
    for (Path path : Stream.concat(orders.stream(), olderBuild.stream()).toList()) {
      shorter = shorter.replace(path.toString(), String.valueOf(path.getFileName()));
    }
    return shorter;
  }
}
