/** Loads a built-in service or a user's, with its codec and its logging. */
package io.hotpair.engine.process.loading;
