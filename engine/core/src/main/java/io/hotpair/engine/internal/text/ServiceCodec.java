package io.hotpair.engine.internal.text;

import io.hotpair.engine.service.MessageDescriber;

/**
 * A describer whose result the commands can print unchecked. For any bytes, it appends one JSON
 * object without control characters, and does not throw. Not thread-safe.
 */
public interface ServiceCodec extends MessageDescriber {}
