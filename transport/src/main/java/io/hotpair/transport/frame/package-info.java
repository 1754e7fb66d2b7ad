/** What all messages share: validation, the cluster id, fragments and sending. */
package io.hotpair.transport.frame;
