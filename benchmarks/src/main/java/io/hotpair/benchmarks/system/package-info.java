/**
 * The systems under test, and the operations that all of them get: Hotpair, its peers by their
 * public artifacts, and the floor. Must never measure, nor touch a process or a directory that was
 * not made here.
 */
package io.hotpair.benchmarks.system;
