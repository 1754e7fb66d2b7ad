/**
 * What clients and followers saw, held against a reference run over the journals: every answer,
 * every output, every link, every account. Must never start a process, nor know of one.
 */
package io.hotpair.engine.drill.proof;
