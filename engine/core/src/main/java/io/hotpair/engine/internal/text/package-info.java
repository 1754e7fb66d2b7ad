/**
 * Utilities for reading text files in common encodings, and for producing readable text such as
 * JSON. This package must not depend on what the text means.
 */
package io.hotpair.engine.internal.text;
