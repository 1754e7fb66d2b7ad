/** Where the processes are, and the Aeron channels between them. */
package io.hotpair.transport.channel;
