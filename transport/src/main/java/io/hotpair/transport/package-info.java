/**
 * Encodes messages and carries them over Aeron. This module knows about views and journals only as
 * message fields, and must never make protocol decisions. Start in {@code streams}; the module's
 * README describes the other packages.
 */
package io.hotpair.transport;
