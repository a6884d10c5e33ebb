package io.polarj.verify.workload;

import io.polarj.server.config.StartException;
import io.polarj.testbed.campaign.Archive;
import io.polarj.testbed.campaign.Fault;
import io.polarj.testbed.campaign.Round;
import io.polarj.testbed.campaign.Workload;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;

/** Backs up and prunes during some rounds, and checks the archive and its status after each. */
@NullMarked
final class Backups implements Workload {
  private final Path data;
  private final Archive archive;
  private final ListAppendClients clients;
  private final StatusWatch status;
  private CompletableFuture<Optional<String>> error =
      CompletableFuture.completedFuture(Optional.empty());
  private boolean mayFail;
  private int backups;
  private int gaps;

  Backups(Path data, Archive archive, ListAppendClients clients, StatusWatch status)
      throws IOException {
    this.data = data;
    this.archive = archive;
    this.clients = clients;
    this.status = status;
    archive.backUp(data);
  }

  @Override
  public void beforeFaults(Round round) {
    if (round.backup()) {
      System.out.println("  a backup begins");
      mayFail = round.hits(Fault.Target.ARCHIVE, Fault.Target.SPACE);
      error =
          CompletableFuture.supplyAsync(
              this::tryBackup, work -> Thread.ofPlatform().daemon().start(work));
    }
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

  @Override
  public void duringFaults(Round round) {
    if (round.hits(Fault.Target.ARCHIVE)) {
      status.await("status does not report the archive's fault", this::reportsError);
    }
  }

  /** A gap is legitimate after a long backlog, but only if the status reports it. */
  @Override
  public void awaitProgress() throws IOException {
    status.await("the backup does not end", error::isDone);
    if (error.join().isPresent() && !mayFail) {
      throw new StartException("the backup failed: " + error.join().get());
    }
    status.awaitArchived(clients.durableLsn());
    List<String> problems = archive.problems();
    if (!problems.isEmpty()) {
      status.await("status does not report " + problems, this::reportsError);
      gaps++;
      archive.backUp(data);
    }
    status.await("the archive keeps failing", () -> !reportsError());
  }

  private boolean reportsError() {
    return status.detail("archive_error").isPresent();
  }

  @Override
  public void finish() {
    System.out.printf("%d backups, %d reported archive gaps%n", backups, gaps);
  }
}
