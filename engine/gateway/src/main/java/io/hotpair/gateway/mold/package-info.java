/**
 * Publishes a public stream as MoldUDP64, with a re-request server. It stores nothing, and uses
 * only Hotpair's public API. docs/develop/feed.md specifies its behavior.
 */
package io.hotpair.gateway.mold;
