/** The commands that test a service or a cluster. */
package io.hotpair.engine.lab.commands;
