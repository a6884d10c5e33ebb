package io.polarj.testbed.storage;

import io.polarj.server.config.StartException;
import io.polarj.testbed.campaign.Fault;
import io.polarj.testbed.campaign.Round;
import io.polarj.testbed.campaign.Workload;
import io.polarj.testbed.support.Waits;
import java.time.Duration;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * Verified I/O in a campaign. Every chunk must accept writes after a fault, and a request may fail
 * only without a majority. At the end, every page is read.
 */
@NullMarked
public final class PageLoad implements Workload {
  private static final Duration PROGRESS_LIMIT = Duration.ofMinutes(1);
  private static final Duration POLL = Duration.ofMillis(20);

  private final TrialVolume volume;
  private final VerifiedIo io;
  private long excusedFailures;

  /** Starts this many writers, and as many readers. */
  public PageLoad(TrialVolume volume, int pages, int writers, long pauseMillis, long seed) {
    this.volume = volume;
    io = new VerifiedIo(volume, pages, writers, writers, pauseMillis);
    io.start(seed);
  }

  @Override
  public void beforeFaults(Round round) {
    Waits.pause(round.lead());
    io.writes().startInterval();
    io.reads().startInterval();
  }

  /** Prints and returns the longest request of the round so far. */
  public long reportLongestMillis() {
    long write = io.writes().longestNanos() / 1_000_000;
    long read = io.reads().longestNanos() / 1_000_000;
    System.out.printf("  longest write %d ms, longest read %d ms%n", write, read);
    return Math.max(write, read);
  }

  /** Writes must not wait for the rebuild of a replica. */
  @Override
  public void ended(Fault fault) {
    awaitProgress();
  }

  @Override
  public void awaitProgress() {
    long[] before = io.writtenPerChunk();
    Waits.within(
        PROGRESS_LIMIT,
        () -> "a chunk accepts no writes; last error: " + io.lastError(),
        POLL,
        () -> {
          requireNoFindings();
          long[] now = io.writtenPerChunk();
          return IntStream.range(0, now.length).allMatch(chunk -> now[chunk] > before[chunk]);
        });
    long served = System.nanoTime();
    Waits.until(
        () -> "a delayed request does not end",
        () -> {
          requireNoFindings();
          return System.nanoTime() - served
              > Math.max(io.writes().pendingNanos(), io.reads().pendingNanos());
        });
  }

  @Override
  public void checkRound(Round round) {
    if (round.hits(Fault.Target.MAJORITY)) {
      excusedFailures = failures();
    }
    requireNoFailures();
  }

  @Override
  public void close() {
    io.stop();
  }

  @Override
  public void finish() {
    int unread = io.sweep();
    requireNoFindings();
    requireNoFailures();
    if (unread > 0) {
      throw new StartException(unread + " pages could not be read: " + io.lastError());
    }
    if (volume.deposed()) {
      throw new StartException("the writer was deposed");
    }
    System.out.printf(
        "%d writes and %d reads checked; %d failed with EIO for lack of a majority%n",
        io.writes().done(), io.reads().done(), failures());
  }

  private long failures() {
    return io.writes().failed() + io.reads().failed();
  }

  private void requireNoFailures() {
    if (failures() > excusedFailures) {
      throw new StartException(
          "requests failed although a majority was available: " + io.lastError());
    }
  }

  private void requireNoFindings() {
    if (!io.findings().isEmpty()) {
      throw new StartException(String.join("\n", io.findings()));
    }
  }
}
