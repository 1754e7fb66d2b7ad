/**
 * Compares a new build of a service with the current build. Both builds apply each committed record
 * from a node's journal, either live or afterwards. This package must never write to the node's
 * directory.
 */
package io.hotpair.engine.operator.shadow;
