/** The watchdog's named states, the reasons why it waits, and what it offers the operator (L2). */
package io.hotpair.engine.kernel.watchdog.status;
