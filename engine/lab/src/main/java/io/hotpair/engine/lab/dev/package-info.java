/** Runs a local cluster for development. */
package io.hotpair.engine.lab.dev;
