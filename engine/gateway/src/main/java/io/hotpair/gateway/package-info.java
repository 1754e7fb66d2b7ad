/**
 * A SoupBinTCP gateway, through which clients in any language submit operations and subscribe to
 * outputs. The gateway stores nothing, and uses only Hotpair's public API. docs/gateway.md
 * specifies the protocol.
 */
package io.hotpair.gateway;
