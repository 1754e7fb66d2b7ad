/** The runtime of clients and subscribers: the wire protocol, threads and files. */
package io.hotpair.engine.internal.client;
