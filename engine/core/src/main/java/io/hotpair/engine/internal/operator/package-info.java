/**
 * File-based requests from operator commands to a watchdog or node on the same host, whichever
 * program it is embedded in. This package makes no decisions.
 */
package io.hotpair.engine.internal.operator;
