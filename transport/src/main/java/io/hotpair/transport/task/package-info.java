/** Keeps periodic tasks running when one of their cycles fails. */
package io.hotpair.transport.task;
