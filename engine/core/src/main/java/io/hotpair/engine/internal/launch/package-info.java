/** The description from which a replica is launched, and the resources that it must close. */
package io.hotpair.engine.internal.launch;
