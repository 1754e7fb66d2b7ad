/**
 * Detects nondeterminism in a service. The same operations run in several processes, and each
 * process differs in one environmental factor. This package must not depend on replicas.
 */
package io.hotpair.engine.lab.check;
