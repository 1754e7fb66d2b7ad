/** Opens, maintains and repairs the files in a node's directory. */
package io.hotpair.engine.internal.storage;
