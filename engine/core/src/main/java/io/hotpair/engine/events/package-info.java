/**
 * The event log and notices. The event log records what happened, as JSON lines that are written
 * off the hot path. Notices report the conditions that currently need an operator's attention:
 *
 * <pre>{@code
 * context.noticeListener((notice, isOver) -> pager.tell(notice.text(), isOver));
 * }</pre>
 *
 * <p>Never use the event log for individual operations or records. The log must never block its
 * caller.
 */
package io.hotpair.engine.events;
