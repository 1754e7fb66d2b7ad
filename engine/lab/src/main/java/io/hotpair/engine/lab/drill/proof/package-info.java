/**
 * Verifies what clients and subscribers received against a reference run over the journals. The
 * checks cover every answer, output, link and account. This package must not start processes or
 * depend on them.
 */
package io.hotpair.engine.lab.drill.proof;
