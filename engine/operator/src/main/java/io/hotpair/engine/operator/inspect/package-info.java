/**
 * The commands under {@code hotpair journal}: {@code ls}, {@code dump}, {@code verify}, {@code
 * replay}, {@code diff}, {@code export} and {@code stat}, each in its own class. {@link
 * io.hotpair.engine.operator.inspect.JournalCommand} registers them. Each command takes a node's
 * directory:
 *
 * <pre>
 * hotpair journal ls DIR                                   segments: epochs, sequences, times, sizes, truncations
 * hotpair journal dump DIR --from 100 --to 200             records, decoded by the service's codec
 * hotpair journal dump DIR --order 42 --format json        what happened to an order
 * hotpair journal verify DIR                               the first corruption, if any (exit code 1)
 * hotpair journal replay DIR --to-time 2026-01-01T12:00:00Z --book 3 --depth 5
 * hotpair journal replay DIR --of-session 7                a session's operations and their answers
 * hotpair journal diff A B                                 the first record that differs
 * hotpair journal diff A --replays                         the first operation whose output differs
 * hotpair journal export DIR --format csv --out FILE
 * hotpair journal stat DIR                                 rates, sizes, gaps, by kind, epoch and session
 * </pre>
 *
 * <p>The exit code is 0 on success and 2 for a usage error. It is 1 for corruption, a difference or
 * any other error, which is reported as one line on standard error. Every command can read the
 * journal of a running node. The commands must never lock or modify anything in a journal
 * directory.
 */
package io.hotpair.engine.operator.inspect;
