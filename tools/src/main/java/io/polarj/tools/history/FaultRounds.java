package io.polarj.tools.history;

import io.polarj.server.admin.VolumeAdmin;
import io.polarj.server.cluster.TopologyConnection;
import io.polarj.server.config.StartException;
import io.polarj.tools.support.Waits;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Injects overlapping faults, ends them, and waits until the cluster has recovered without help. It
 * checks each round's commit latency and status.
 */
final class FaultRounds implements AutoCloseable {
  private static final Duration FAULT_DURATION = Duration.ofSeconds(3);

  /** Covers the detection of a stall or a dead primary, and the heartbeat that reports it. */
  private static final Duration STATUS_DELAY = Duration.ofSeconds(3);

  private static final Duration STORAGE_POLL = Duration.ofMillis(200);

  private final Path data;
  private final ListAppendClients clients;
  private final FailoverRounds failovers;
  private final ServerFaults servers;
  private final Archive archive;
  private final Duration commitLimit;
  private final BulkLoad bulk;
  private final StatusWatch status;
  private final VolumeAdmin storage;
  private long longestNanos;
  private int backups;
  private int gaps;

  FaultRounds(
      Path data,
      TopologyConnection topology,
      ListAppendClients clients,
      BulkLoad bulk,
      ServerFaults servers,
      Archive archive,
      Duration commitLimit) {
    this.data = data;
    this.clients = clients;
    this.bulk = bulk;
    this.servers = servers;
    this.archive = archive;
    this.commitLimit = commitLimit;
    failovers = new FailoverRounds(topology, clients);
    status = new StatusWatch(data, topology);
    storage = new VolumeAdmin(data);
  }

  void run(List<Round> rounds) throws IOException, SQLException {
    archive.backUp(data);
    awaitRecovery();
    for (int i = 0; i < rounds.size(); i++) {
      Round round = rounds.get(i);
      System.out.printf(
          "round %d: %s on server %d%s: ",
          i + 1, round.faults(), round.server(), round.backup() ? " during a backup" : "");
      System.out.flush();
      long start = System.nanoTime();
      play(round);
      check(round, start);
    }
    System.out.printf(
        "longest transaction with a healthy majority: %d ms; %d bulk statements, %d backups, %d reported archive gaps%n",
        TimeUnit.NANOSECONDS.toMillis(longestNanos), bulk.statements(), backups, gaps);
  }

  private void play(Round round) throws IOException, SQLException {
    CompletableFuture<Optional<String>> backupError =
        round.backup()
            ? CompletableFuture.supplyAsync(
                this::tryBackup, work -> Thread.ofPlatform().daemon().start(work))
            : CompletableFuture.completedFuture(Optional.empty());
    ArrayDeque<ActiveFault> active = new ArrayDeque<>();
    try {
      for (Fault fault : round.faults()) {
        active.push(inject(fault, round.server()));
        if (fault.target() == Fault.Target.SPACE) {
          exhaustSpace();
        }
      }
      Waits.pause(FAULT_DURATION);
      if (round.faults().getFirst().target() == Fault.Target.ARCHIVE) {
        await(
            "status does not report the archive's fault",
            () -> status.detail("archive_error").isPresent());
      }
    } finally {
      while (!active.isEmpty()) {
        active.pop().end();
      }
    }
    await("the backup does not end", backupError::isDone);
    boolean excused =
        round.faults().stream()
            .anyMatch(fault ->
                fault.target() == Fault.Target.ARCHIVE || fault.target() == Fault.Target.SPACE);
    if (backupError.join().isPresent() && !excused) {
      throw new StartException("the backup failed: " + backupError.join().get());
    }
    awaitRecovery();
  }

  private ActiveFault inject(Fault fault, int server) throws IOException {
    return switch (fault) {
      case KILL, FREEZE, SWITCHOVER -> failovers.inject(fault);
      case SLOW_SERVER -> servers.slow(server);
      case PAUSED_SERVER -> servers.pause(server);
      case KILLED_SERVER -> servers.kill(server);
      case FULL_DISK -> servers.fillDisk(server);
      case FULL_DISKS -> {
        ActiveFault disks = servers.fillAllDisks();
        yield () -> {
          disks.end();
          bulk.dropFiller();
        };
      }
      case FULL_VOLUME -> bulk::dropFiller;
      case LOST_ARCHIVE -> archive.lose();
      case STALLED_ARCHIVE -> archive.stall();
    };
  }

  private void exhaustSpace() {
    await(
        "inserts are not refused, or status does not report it",
        () -> bulk.insertIsRefused() && !status.writable());
  }

  private Optional<String> tryBackup() {
    try {
      archive.backUp(data);
      archive.prune();
      backups++;
      return Optional.empty();
    } catch (IOException | StartException e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }

  private void awaitRecovery() throws IOException {
    failovers.awaitHealthy();
    await(
        "the ChunkServers do not recover",
        () -> {
          Waits.pause(STORAGE_POLL);
          return storage.fullyReplicated();
        });
    long statements = bulk.statements();
    await("bulk statements keep failing", () -> bulk.statements() > statements);
    await("status stays not writable", status::writable);
    awaitArchive();
  }

  /** A gap is legitimate after a long backlog, but only if the status reports it. */
  private void awaitArchive() throws IOException {
    long lsn = clients.durableLsn();
    await(
        "the archive does not catch up",
        () -> status.detail("archived_lsn").map(Long::valueOf).orElse(0L) >= lsn);
    List<String> problems = archive.problems();
    if (!problems.isEmpty()) {
      await("status does not report " + problems, () -> status.detail("archive_error").isPresent());
      gaps++;
      archive.backUp(data);
    }
    await("the archive keeps failing", () -> status.detail("archive_error").isEmpty());
  }

  private void check(Round round, long startNanos) {
    Availability seen =
        new Availability(
            startNanos,
            System.nanoTime(),
            clients.history().appends(),
            bulk.failureNanos(),
            status.samples());
    long longest = seen.longestTransactionNanos();
    System.out.printf(
        "recovered after %d s, longest transaction %d ms%n",
        TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNanos),
        TimeUnit.NANOSECONDS.toMillis(longest));
    if (!round.interruptsCommits()) {
      longestNanos = Math.max(longestNanos, longest);
      if (longest > commitLimit.toNanos()) {
        throw new StartException(
            "a transaction exceeded --max-commit although a majority was healthy");
      }
    }
    List<String> wrong = seen.wrongStatus(commitLimit.plus(STATUS_DELAY).toNanos());
    if (!wrong.isEmpty()) {
      throw new StartException(String.join("\n", wrong));
    }
  }

  private void await(String failure, BooleanSupplier condition) {
    Waits.until(
        () -> "%s; last bulk error: %s; status: %s".formatted(failure, bulk.lastError(), status),
        condition);
  }

  @Override
  public void close() {
    try (storage) {
      status.close();
    }
  }
}
