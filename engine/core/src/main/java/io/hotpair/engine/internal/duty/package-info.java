/** A replica's duty cycles, and the threads that run them. */
package io.hotpair.engine.internal.duty;
