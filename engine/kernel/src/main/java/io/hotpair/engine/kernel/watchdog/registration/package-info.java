/** Decides which processes may take part, and gives them their incarnations (I1, I4). */
package io.hotpair.engine.kernel.watchdog.registration;
