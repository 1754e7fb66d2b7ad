/** Starts and runs a process's media driver and Aeron client. */
package io.hotpair.transport.driver;
