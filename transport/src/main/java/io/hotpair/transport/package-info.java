/**
 * Encodes messages and carries them over Aeron. This package knows about views and journals only as
 * message fields, and must never make protocol decisions.
 */
package io.hotpair.transport;
