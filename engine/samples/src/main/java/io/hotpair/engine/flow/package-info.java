/**
 * Sources of load: readers for LOBSTER and NASDAQ ITCH 5.0 order files, and seeded generators of
 * order and key-value operations. Sources never hold an entire file in memory, and allocate nothing
 * per operation in the steady state.
 *
 * <p>A source only encodes operations. It must not send them, read answers or use a clock, so the
 * same file or seed always produces the same bytes. A replica must not use this package.
 */
package io.hotpair.engine.flow;
