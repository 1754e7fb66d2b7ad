/** Decides the next view: at a first start, cold start, failover, switchover or admission. */
package io.hotpair.engine.kernel.watchdog.views;
