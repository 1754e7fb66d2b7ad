/** The commands that run and operate a cluster. */
package io.hotpair.engine.operator.commands;
