/**
 * Checks a host's settings, resources and network for {@code hotpair doctor}. This package must not
 * contact a host that is not configured, or use a port of a running cluster.
 */
package io.hotpair.engine.operator.doctor;
