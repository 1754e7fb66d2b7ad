/** Keys, and the signatures of datagrams. */
package io.hotpair.transport.keys;
