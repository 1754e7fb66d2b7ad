/** The check of a service that the test kit and the test commands share. */
package io.hotpair.engine.internal.check;
