/**
 * What every command needs: its failure, free ports, and waiting for other processes. This package
 * and those below it must not depend on command-line options.
 */
package io.hotpair.engine.process;
