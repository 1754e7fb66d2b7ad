/**
 * Accepts TCP connections, and authenticates them with TLS and passwords, for the SoupBinTCP and
 * FIX gateways. It also has what they share with the feed. This package knows no protocol, and
 * never contacts a cluster. It is not part of the public API.
 */
package io.hotpair.gateway.access;
