package io.polarj.verify.loss;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/** What the primaries have been promised. Each new primary must find all of it. */
@NullMarked
final class Ledger {
  static final int CHUNKS = 2;

  /** For each chunk, the newest acknowledged value of its first sector. */
  private final long[] written = new long[CHUNKS];

  private long committedLsn;
  private long newestEpoch;
  private boolean created;

  /** Whether the chunks and the log have all acknowledged something since the copy was taken. */
  boolean isAheadOf(Ledger earlier, boolean usesLog) {
    return IntStream.range(0, CHUNKS).allMatch(chunk -> written[chunk] > earlier.written[chunk])
        && (!usesLog || committedLsn > earlier.committedLsn);
  }

  Ledger copy() {
    Ledger copy = new Ledger();
    System.arraycopy(written, 0, copy.written, 0, CHUNKS);
    copy.committedLsn = committedLsn;
    return copy;
  }

  /** Whether a primary has served. */
  boolean isCreated() {
    return created;
  }

  boolean hasCommits() {
    return committedLsn > 0;
  }

  void granted(long epoch) {
    assertThat(epoch).as("the epoch of a new writer").isGreaterThan(newestEpoch);
    newestEpoch = epoch;
  }

  void wrote(int chunk, long value) {
    created = true;
    written[chunk] = Math.max(written[chunk], value);
  }

  void found(int chunk, long value) {
    assertThat(value).as("the value in chunk %d", chunk).isGreaterThanOrEqualTo(written[chunk]);
  }

  void committed(long lsn) {
    committedLsn = Math.max(committedLsn, lsn);
  }

  void recovered(long endLsn) {
    assertThat(endLsn).as("the end of the log").isGreaterThanOrEqualTo(committedLsn);
  }

  /** The operator has accepted that writes are lost. */
  void forgetWrites() {
    Arrays.fill(written, 0);
  }
}
