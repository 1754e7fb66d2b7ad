/** Runs a local cluster for development. */
@NullMarked
package io.hotpair.engine.lab.dev;

import org.jspecify.annotations.NullMarked;
