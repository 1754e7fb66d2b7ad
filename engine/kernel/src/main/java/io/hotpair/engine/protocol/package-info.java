/**
 * The view, which lists the cluster's members and its primary. The watchdog decides the view.
 *
 * <pre>{@code
 * int primary = watchdog.view().primaryId();
 * }</pre>
 */
package io.hotpair.engine.protocol;
