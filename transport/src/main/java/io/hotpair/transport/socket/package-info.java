/** The media driver's sockets, which check every datagram before Aeron sees it. */
package io.hotpair.transport.socket;
