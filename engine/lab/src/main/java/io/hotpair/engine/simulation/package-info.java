/** Tests a user's service in the deterministic simulator. */
package io.hotpair.engine.simulation;
