/** Runs a drill for every kind of fault, and prints a table of the verdicts. */
package io.hotpair.engine.lab.drill.matrix;
