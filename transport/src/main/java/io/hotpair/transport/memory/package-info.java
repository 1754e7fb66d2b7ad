/** The limits on shared memory and on the number of clients. */
package io.hotpair.transport.memory;
