/**
 * A key-value service over byte strings, with get, put, compare-and-set and delete. It shows that a
 * replica can run any deterministic service, and it has the model that linearizability checkers
 * support. It depends only on {@code io.hotpair.engine.service} and its own schema, and must not
 * depend on how it is replicated.
 */
package io.hotpair.engine.kv;
