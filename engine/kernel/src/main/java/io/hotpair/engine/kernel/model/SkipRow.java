package io.hotpair.engine.kernel.model;

/**
 * One row of the primary's skip table, with the values that a joining replica needs to compare the
 * table. Each alignment reply carries one row, so a table of any size fits the control stream.
 *
 * @param count the number of rows in the table, or a negative number if the reply has no table
 * @param epoch the skipped record's epoch, or 0 if the table has no row {@code index}
 * @param call the number of the skipped call within that record
 * @param applied the last record that the primary has applied
 * @param baselineSequence the record up to which skips may exist only in snapshots, or 0
 * @param baselineDigest the digest after that record
 */
public record SkipRow(
    int count,
    int index,
    long epoch,
    long sequence,
    int call,
    long applied,
    long baselineSequence,
    long baselineDigest) {
  public static final SkipRow ABSENT = new SkipRow(-1, 0, 0, 0, 0, 0, 0, 0);
}
