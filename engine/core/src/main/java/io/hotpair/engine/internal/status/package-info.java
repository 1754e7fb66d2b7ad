/**
 * Reports the state of a host's processes to {@code hotpair status} and to programs that display or
 * export it. The serving processes publish their state. Readers only read it: they never contact a
 * process, and never block on a stalled disk.
 *
 * <pre>{@code
 * for (ProcessState process : ProcessState.of(Path.of(settings.get(Setting.DIR)))) {
 *   process.troubles().forEach(System.out::println);
 * }
 * }</pre>
 *
 * <p>Protocol decisions must never depend on this state.
 */
package io.hotpair.engine.internal.status;
