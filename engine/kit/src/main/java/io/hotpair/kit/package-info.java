/** A test kit that runs your service on a real cluster inside a JUnit test. */
package io.hotpair.kit;
