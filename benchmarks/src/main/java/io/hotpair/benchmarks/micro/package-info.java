/**
 * JMH microbenchmarks for the individual parts of a node, without a network. Do not use their
 * results to compare Hotpair with other systems.
 */
package io.hotpair.benchmarks.micro;
