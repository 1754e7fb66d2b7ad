/**
 * A drill's pair under load for a long time, with nobody killed: whether what it takes of disk and
 * memory levels off, and what snapshots cost its clients.
 */
package io.hotpair.engine.drill.soak;
