/**
 * The main class. The commands and the simulator's API are in other jars, which Maven puts on an
 * application's module path only if a descriptor requires them.
 */
open module io.hotpair.tools {
  requires transitive io.hotpair.core;
  requires transitive io.hotpair.lab;
  requires transitive io.hotpair.operator;
  requires info.picocli;

  exports io.hotpair.engine.cli;
}
