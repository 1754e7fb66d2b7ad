/**
 * Estimates a system's reliability from a model. The model has replicas on hosts that fail and are
 * repaired, and watchdogs that are required for failover. This package must not start or contact
 * any process.
 */
package io.hotpair.engine.operator.plan;
