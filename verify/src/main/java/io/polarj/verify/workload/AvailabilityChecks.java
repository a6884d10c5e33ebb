package io.polarj.verify.workload;

import io.polarj.server.admin.VolumeAdmin;
import io.polarj.server.config.StartException;
import io.polarj.testbed.campaign.Fault;
import io.polarj.testbed.campaign.Round;
import io.polarj.testbed.campaign.Workload;
import io.polarj.testbed.support.Waits;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/** Checks each round's commit latency and status, and that all copies of the storage return. */
@NullMarked
final class AvailabilityChecks implements Workload {
  /** Covers the detection of a stall or a dead primary, and the heartbeat that reports it. */
  private static final Duration STATUS_DELAY = Duration.ofSeconds(3);

  private static final Duration STORAGE_POLL = Duration.ofMillis(200);

  private final History history;
  private final BulkLoad bulk;
  private final StatusWatch status;
  private final Duration commitLimit;
  private final VolumeAdmin storage;
  private long startNanos;
  private long longestMillis;

  AvailabilityChecks(
      Path data, History history, BulkLoad bulk, StatusWatch status, Duration commitLimit) {
    this.history = history;
    this.bulk = bulk;
    this.status = status;
    this.commitLimit = commitLimit;
    storage = new VolumeAdmin(data);
  }

  @Override
  public void beforeFaults(Round round) {
    startNanos = System.nanoTime();
  }

  @Override
  public void awaitProgress() {
    Waits.until(
        () -> "the ChunkServers do not recover; status: " + status,
        STORAGE_POLL,
        storage::fullyReplicated);
    status.await("status stays not writable", status::writable);
  }

  @Override
  public void checkRound(Round round) {
    Availability seen =
        new Availability(
            startNanos,
            System.nanoTime(),
            history.appends(),
            bulk.failureNanos(),
            status.samples());
    long millis = TimeUnit.NANOSECONDS.toMillis(seen.longestTransactionNanos());
    System.out.printf("  longest transaction %d ms%n", millis);
    if (!round.hits(Fault.Target.PRIMARY, Fault.Target.SPACE)) {
      longestMillis = Math.max(longestMillis, millis);
      if (millis > commitLimit.toMillis()) {
        throw new StartException(
            "a transaction exceeded --max-commit although a majority was healthy");
      }
    }
    List<String> wrong = seen.wrongStatus(commitLimit.plus(STATUS_DELAY).toNanos());
    if (!wrong.isEmpty()) {
      throw new StartException(String.join("\n", wrong));
    }
  }

  @Override
  public void close() {
    storage.close();
  }

  @Override
  public void finish() {
    System.out.printf("longest transaction with a healthy majority: %d ms%n", longestMillis);
  }
}
