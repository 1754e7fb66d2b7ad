/**
 * Open-loop load generation. Operations are sent at a fixed rate without waiting for answers, and
 * latency is measured from each intended send time. This package must treat operations and answers
 * as opaque bytes.
 */
package io.hotpair.engine.lab.harness.load;
