/**
 * Complete programs that the build compiles and runs. The manual's examples are taken from them.
 */
package io.hotpair.samples;
