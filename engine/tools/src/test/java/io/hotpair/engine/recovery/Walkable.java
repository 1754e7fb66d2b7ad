package io.hotpair.engine.recovery;

import java.io.IOException;

/** A walk of either kind. Its {@code toString} returns the options that repeat it. */
interface Walkable {
  /** Returns the number of clusters, each of which needs its own range of ports. */
  int clusters();

  /** Runs the steps, and checks the result of each. A failed walk keeps its files. */
  void run(int portBase) throws IOException;
}
