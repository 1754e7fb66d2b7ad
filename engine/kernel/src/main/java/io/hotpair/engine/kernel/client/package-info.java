/** The client's state machine: its session, its name, and the operations in flight. */
package io.hotpair.engine.kernel.client;
