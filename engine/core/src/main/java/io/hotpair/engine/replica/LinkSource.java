package io.hotpair.engine.replica;

import io.hotpair.engine.config.Settings;

/**
 * A stream of another component, which feeds this one.
 *
 * @param component as this one calls it.
 * @param stream that it says things on.
 * @param settings of that component, as for a client.
 */
record LinkSource(String component, String stream, Settings settings) {
  /** Component and stream, by which the service knows it. */
  String name() {
    return component + "." + stream;
  }
}
