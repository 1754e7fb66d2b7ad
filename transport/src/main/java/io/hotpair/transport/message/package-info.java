/**
 * For each stream, a publisher that encodes messages, and an adapter that decodes them for a
 * handler.
 */
package io.hotpair.transport.message;
